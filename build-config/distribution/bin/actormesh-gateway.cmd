@echo off
rem Starts the gateway. Requires Java 17 or later, in JAVA_HOME or on the PATH.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
"%JAVA%" -XX:+ExitOnOutOfMemoryError -Dsun.misc.unsafe.memory.access=allow -jar "%~dp0..\lib\actormesh-gateway.jar" %*
