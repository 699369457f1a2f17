# Builds the container image of this application. Run mvn package first, then:
#
#   docker build -t ${artifactId.toLowerCase()} .
#   docker run --rm -p 8080:8080 ${artifactId.toLowerCase()}
#
FROM eclipse-temurin:25-jre

COPY target/${artifactId}.jar /app/app.jar
#[[
# The JVM options of the training run and of the node. The heap is limited to half of the container's memory, which
# leaves room for classes, compiled code and network buffers. AlwaysActAsServerClassMachine makes G1 the default even in
# small containers. Without AOTAdapterCaching, the cache has no code for the build machine's CPU. ArchiveRelocationMode
# avoids a private copy of the cache in memory. The remaining options permit what Netty and Pekko need from the JDK.
ENV IMAGE_JAVA_OPTIONS="-XX:MaxRAMPercentage=50 -XX:+AlwaysActAsServerClassMachine -XX:+ExitOnOutOfMemoryError \
-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:ArchiveRelocationMode=0 \
--add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED \
--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow -Dio.netty.tryReflectionSetAccessible=true"

# A training run creates an AOT cache, which shortens the startup and adds 160 MB to the image. The run is isolated, and
# needs no database or secrets. If it fails, the build warns and continues without a cache. Pass --build-arg TRAINING=true
# to fail the build instead, or TRAINING=false to skip the run. If the container's JAVA_TOOL_OPTIONS will
# select ZGC or add modules, pass these options in --build-arg JAVA_TOOL_OPTIONS, or the JVM rejects the cache.
# The cache is named after the jar's size and timestamp, so that a replaced jar never runs the cached classes.
ARG TRAINING=auto
ARG JAVA_TOOL_OPTIONS
RUN java --dry-run -jar /app/app.jar && case $TRAINING in \
  auto|true) MESH_TRAINING=on JAVA_TOOL_OPTIONS="$IMAGE_JAVA_OPTIONS -Xmx1g $JAVA_TOOL_OPTIONS" timeout 900 \
    java -Xlog:aot=error -XX:AOTCacheOutput=/app/$(stat -c %s-%Y /app/app.jar).aot -jar /app/app.jar && ls /app/*.aot \
    || { rm -f /app/*.aot*; echo "WARNING: The training run failed, so there is no AOT cache." >&2; [ $TRAINING = auto ]; } ;; \
  false) ;; \
  *) echo "ERROR: TRAINING must be auto, true or false, but is $TRAINING." >&2; exit 1 ;; esac

# The user ID is numeric so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
WORKDIR /app

# Ports: HTTP ingress, admin (health and metrics), cluster.
EXPOSE 8080 7626 7355

# Docker and Compose use this health check; Kubernetes uses its probes. The admin port serves HTTPS if it has a certificate.
# The base image has no curl.
HEALTHCHECK --interval=5s --start-period=1m CMD ["bash", "-c", "\
  request() { printf 'GET /health/ready HTTP/1.1\\r\\nHost: localhost\\r\\nConnection: close\\r\\n\\r\\n'; }; \
  ready() { read -r _ status _ && [ \"$status\" = 200 ]; }; \
  (exec 3<>/dev/tcp/127.0.0.1/7626 && request >&3 && ready <&3) || request | openssl s_client -quiet -connect 127.0.0.1:7626 | ready"]

# The JVM replaces the shell as PID 1, so it receives SIGTERM directly and drains the node. The node binds to all
# interfaces, because loopback is unreachable from outside the container. The options in JAVA_TOOL_OPTIONS come last, and
# therefore override the others. The JVM refuses to combine a cache with the options for class archives, and crashes on a
# damaged cache unless it verifies the checksum.
# Temurin's entrypoint adds the certificates in /certificates to the trust store if USE_SYSTEM_CA_CERTS is set. It would
# replace a trust store that the options name.
ENTRYPOINT ["bash", "-c", "\
  compgen -G '/app/*.aot' >/dev/null && cache=\"-XX:+VerifySharedSpaces -XX:AOTCache=/app/$(stat -c %s-%Y /app/app.jar).aot\"; \
  [[ ! $JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS =~ -Xshare:|SharedArchiveFile|ClassList|AOTCacheOutput ]] || cache=; \
  [[ ! $JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS =~ javax.net.ssl.trustStore= ]] || unset USE_SYSTEM_CA_CERTS; \
  export JAVA_TOOL_OPTIONS=\"$IMAGE_JAVA_OPTIONS $cache -Dactormesh.cluster.bind-host=0.0.0.0 $JAVA_TOOL_OPTIONS\"; \
  exec $(command -v /__cacert_entrypoint.sh) java -jar /app/app.jar \"$@\"", "app"]
]]#