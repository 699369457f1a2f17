# Builds the container image of this application. Run mvn package first, then:
#
#   docker build -t ${artifactId.toLowerCase()} .
#   docker run --rm -p 8080:8080 ${artifactId.toLowerCase()}
#
FROM eclipse-temurin:17-jre

COPY target/${artifactId}.jar /app/app.jar
#[[
# A class data sharing (CDS) archive halves the startup time and adds 100 MB to the image. To create the archive, a
# training run starts the application as a single node with temporary state, and stops it when it is ready. If the
# application cannot start during the build, pass --build-arg TRAINING=false.
ARG TRAINING=true
RUN bash -c ' \
  fail() { echo "ERROR: $*" >&2; exit 1; }; \
  ready() { exec 3<>/dev/tcp/127.0.0.1/7626 && printf "GET /health/ready HTTP/1.1\r\nHost: localhost\r\n\r\n" >&3 && \
    read -r -t 5 _ status _ <&3 && [ "$status" = 200 ]; }; \
  [ -f /app/app.jar ] && java --dry-run -jar /app/app.jar || fail "The file is not an executable jar for this JRE."; \
  case $TRAINING in true) ;; false) exit 0 ;; *) fail "TRAINING must be true or false, but is $TRAINING." ;; esac; \
  advice="Correct the problem in the log above, or skip the run with --build-arg TRAINING=false."; \
  MESH_POLICIES_DIR=/tmp/policies MESH_STATE_URL=jdbc:h2:mem:archive MESH_ADMIN_PORT=7626 timeout -s KILL 300 \
    java -XX:+AlwaysActAsServerClassMachine -XX:ArchiveClassesAtExit=/app/app.jsa -Dactormesh.warm-up=1s \
    -jar /app/app.jar & node=$!; \
  until (ready) 2>/dev/null; do \
    kill -0 $node 2>/dev/null || fail "The application exited during the training run. $advice"; \
    [ $SECONDS -lt 120 ] || { kill $node; fail "The training run was not ready within 120 s. $advice"; }; \
    sleep 1; \
  done; \
  kill $node; wait $node; code=$?; \
  [ $code = 143 ] || [ $code = 0 ] || fail "The training run ended with exit code $code. $advice"; \
  [ -s /app/app.jsa ] || fail "The training run wrote no class archive. $advice"; \
  rm -rf /tmp/policies'

# The user ID is numeric so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
WORKDIR /app

# Ports: HTTP ingress, admin (health and metrics), cluster.
EXPOSE 8080 7626 7355

# Docker and Compose use this health check; Kubernetes uses its probes. The admin port serves HTTPS if it has a certificate.
HEALTHCHECK --interval=5s --start-period=1m \
  CMD curl -fs http://localhost:7626/health/ready || curl -fsk https://localhost:7626/health/ready

# The JVM replaces the shell as PID 1, so it receives SIGTERM directly and drains the node. The heap is limited to half
# of the container's memory, which leaves room for classes, compiled code and network buffers.
# AlwaysActAsServerClassMachine makes G1 the default collector even in small containers, where the JVM would select
# Serial GC with its longer pauses. The node binds to all interfaces because the default, loopback, is unreachable from
# outside the container. The options in JAVA_TOOL_OPTIONS follow these defaults, and therefore override them.
# Temurin's entrypoint adds the certificates in /certificates to the trust store if USE_SYSTEM_CA_CERTS is set.
ENTRYPOINT ["bash", "-c", "\
  defaults=(-XX:MaxRAMPercentage=50 -XX:+AlwaysActAsServerClassMachine -XX:+ExitOnOutOfMemoryError \
    -Dio.netty.tryReflectionSetAccessible=true -Dactormesh.cluster.bind-host=0.0.0.0); \
  [ ! -f /app/app.jsa ] || defaults+=(-XX:SharedArchiveFile=/app/app.jsa); \
  export JAVA_TOOL_OPTIONS=\"${defaults[*]} $JAVA_TOOL_OPTIONS\"; \
  [ ! -x /__cacert_entrypoint.sh ] || temurin=/__cacert_entrypoint.sh; \
  exec $temurin java --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED \
    -jar /app/app.jar \"$@\"", "app"]
]]#