<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Prints each event on one line, including its stack trace. -->
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%replace(%replace( %ex){'\s*[\r\n]+\s*', ' | '}){'^\s+$', ''}%nopex%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- This logger warns about every closed connection to a node. Actormesh already logs which node left and why. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
