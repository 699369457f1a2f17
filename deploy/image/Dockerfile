# The image of an application on Actormesh: a jar with all it needs, on a Java runtime. From the root:
#
#   mvn -pl samples/greeter -am package -DskipTests
#   docker build -f deploy/image/Dockerfile --build-arg JAR=samples/greeter/target/greeter.jar -t greeter:1.0.0 .
#
# The build context needs no more than the jar.
FROM eclipse-temurin:17-jre

ARG JAR
COPY ${JAR} /app/app.jar

# With an archive of the classes that it loads, an application starts in half the time; the archive takes 100 MB. To write
# it, the application runs here for ten seconds, alone and with nothing kept, and serves requests of its own.
RUN MESH_POLICIES_DIR=/tmp/policies MESH_STATE_URL=jdbc:h2:mem:archive timeout 10 \
  java -XX:+AlwaysActAsServerClassMachine -XX:ArchiveClassesAtExit=/app/app.jsa -Dactormesh.warm-up=1s \
  -jar /app/app.jar; rm -rf /tmp/policies

# A number, so that Kubernetes can see that it is not root.
USER 10001:10001
WORKDIR /app

# cluster, link, HTTP, admin, and where nodes ask for a mesh to join
EXPOSE 7355 7356 8080 7626 7627

# Java is process 1 and receives SIGTERM itself: the node drains. The heap leaves half of the container's memory
# to classes, code and the network's buffers. AlwaysActAsServerClassMachine makes G1 the garbage collector in small
# containers, too, where Java would take the serial one, whose pauses are longer; another one can still be chosen.
# Listening on loopback, as a node does with nothing set, would keep callers outside the container from it.
# Options of one deployment come as JAVA_TOOL_OPTIONS, such as -XX:+UseZGC.
ENTRYPOINT ["java", \
  "-XX:MaxRAMPercentage=50", \
  "-XX:+AlwaysActAsServerClassMachine", \
  "-XX:+ExitOnOutOfMemoryError", \
  "-XX:SharedArchiveFile=/app/app.jsa", \
  "-Dio.netty.tryReflectionSetAccessible=true", \
  "--add-opens=java.base/java.nio=ALL-UNNAMED", \
  "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", \
  "-Dactormesh.cluster.bind-host=0.0.0.0", \
  "-jar", "/app/app.jar"]
