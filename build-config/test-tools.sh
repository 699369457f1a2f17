# Fetches the programs that the slow tests need, and starts the test runner. Source this file after needs.sh.
#
# Each need_ function fails if it cannot provide its program. The tests check their own prerequisites, so they are then
# skipped, or fail in CI. Bash ignores "set -e" in a function whose status is tested, so every step is checked.

is_root() { [ "$(id -u)" -eq 0 ]; }

is_ci() { [[ ${CI:-} != @(|false|0) ]]; }

has() {
  local program
  for program in "$@"; do command -v "$program" >/dev/null || return; done
}

# Usage: install_package <Debian package>
install_package() {
  is_debian && is_root && refresh_packages || return
  echo "Installing $1"
  DEBIAN_FRONTEND=noninteractive quietly "$cache/apt.log" apt-get install -y --no-install-recommends "$1"
}

# Extracts Debian packages without installing them, because that would start their servers.
# Usage: unpack <cache directory> <argument of apt-get download>...
unpack() {
  local folder=$cache/$1 package
  [ ! -d "$folder" ] || return 0
  is_debian && rm -rf "$folder.new" && mkdir -p "$folder.new" || return
  ! is_root || refresh_packages || return
  echo "Fetching $1"
  shift
  (cd "$folder.new" && quietly "$cache/apt.log" apt-get download "$@") || return
  for package in "$folder".new/*.deb; do dpkg -x "$package" "$folder.new" && rm "$package" || return; done
  mv "$folder.new" "$folder"
}

# Usage: from_conda <cache directory> <package>...
from_conda() {
  local folder=$cache/$1
  has micromamba || return
  echo "Fetching $1"
  shift
  rm -rf "$folder"
  quietly "$folder.log" micromamba create -y -p "$folder" --override-channels -c conda-forge "$@"
}

need_openssl() { has openssl || install_package openssl; }

need_chromium() { has chromium || has chromium-browser || has google-chrome || install_package chromium; }

need_iproute2() { has ip || install_package iproute2; }

need_nftables() { has nft || install_package nftables; }

# Spin generates a verifier in C. Debian's gcc only recommends the C library's headers.
need_spin() { has spin gcc || { install_package libc6-dev && install_package gcc && install_package spin; }; }

need_promtool() {
  PATH=$PATH:$cache/prometheus/usr/bin
  has promtool || unpack prometheus prometheus
}

# The last Debian release that included Consul is bullseye, so the package comes from that suite of this machine's mirror.
need_consul() {
  PATH=$PATH:$cache/consul/usr/bin
  ! has consul || return 0
  is_debian || return
  ! is_root || refresh_packages || return
  local mirror apt=$cache/apt-bullseye keys=/usr/share/keyrings/debian-archive-keyring.gpg
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' 'Component: main' | sed -n 1p)
  [ -n "$mirror" ] && mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial" || return
  echo "deb $([ ! -e $keys ] || echo "[signed-by=$keys]") $mirror bullseye main" >"$apt/sources.list"
  local options=(-o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists"
    -o "Dir::Cache=$apt/cache" -o Dir::Etc::preferences=- -o Dir::Etc::preferencesparts=- -o APT::Sandbox::User=)
  quietly "$cache/apt.log" apt-get "${options[@]}" update && unpack consul "${options[@]}" consul && rm -rf "$apt"
}

need_proxies() {
  has nginx haproxy || unpack proxies nginx haproxy liblua5.3-0 libopentracing-c-wrapper0 libopentracing1
}

need_pgbouncer() { has pgbouncer || unpack pgbouncer pgbouncer libc-ares2 libevent-2.1-7; }

need_mariadb() {
  local aio=libaio1
  # Debian 13 renamed this library.
  ! apt-cache show libaio1t64 >/dev/null 2>&1 || aio=libaio1t64
  has mariadbd || unpack mariadb mariadb-server-core "$aio" libnuma1 liburing2
}

need_postgresql() {
  local bin
  for bin in "$cache"/postgresql/bin /usr/lib/postgresql/*/bin; do PATH=$PATH:$bin; done
  has initdb || from_conda postgresql postgresql=17
}

need_helm() {
  PATH=$PATH:$cache/kubernetes/bin
  has helm || from_conda kubernetes kubernetes-helm=4
}

# Includes Helm, because this installation replaces that of need_helm.
need_kubernetes() {
  PATH=$PATH:$cache/kubernetes/bin
  ! has kube-apiserver kubectl etcd helm || return 0
  [ "$(uname -sm)" = "Linux x86_64" ] &&
    from_conda kubernetes kubernetes-server=1.34 kubernetes-client=1.34 etcd=3.4 kubernetes-helm=4
}

# Provides the programs of build-config/kubernetes/cluster, which runs only as root. The Debian packages are those of Debian 12.
need_pods() {
  is_root && grep -qs '^12\.' /etc/debian_version && [ "$(uname -sm)" = "Linux x86_64" ] || return 0
  [ -x "$cache/pods-kubernetes/bin/kubelet" ] || from_conda pods-kubernetes kubernetes-server=1.34 kubernetes-node=1.34 \
    kubernetes-client=1.34 etcd=3.4 kubernetes-helm=4 || return
  unpack pods-runtime containerd runc containernetworking-plugins catatonit buildah libgpgme11 libassuan0 libdevmapper1.02.1 \
    libseccomp2 iproute2 libbpf1 libelf1 libmnl0 nftables libnftables1 libnftnl11 libxtables12 libjansson4 libedit2
}

need_dnsmasq() { has dnsmasq || unpack dnsmasq dnsmasq-base libnetfilter-conntrack3 libnfnetlink0 libmnl0 libnftables1 \
  libnftnl11 libxtables12 libjansson4 libdbus-1-3; }

need_python_grpc() { [ -x "$cache/python-grpc/bin/python" ] || from_conda python-grpc python=3.12 grpcio grpcio-tools; }

need_grpcurl() {
  PATH=$PATH:$cache/grpcurl/bin
  has grpcurl || from_conda grpcurl grpcurl=1.9
}

# Installs the npm packages that a folder of build-config pins.
# Usage: from_npm <folder, which is also the cache directory>
from_npm() {
  local pinned folder=$cache/$1
  pinned=$(dirname "${BASH_SOURCE[0]}")/$1
  ! cmp -s "$pinned/package-lock.json" "$folder/installed-lock.json" || return 0
  echo "Fetching $1"
  mkdir -p "$folder" && cp "$pinned/.npmrc" "$pinned/package.json" "$pinned/package-lock.json" "$folder" &&
    (cd "$folder" && quietly "$folder.log" npm ci) && cp "$pinned/package-lock.json" "$folder/installed-lock.json"
}

# Also puts the gRPC libraries on the NODE_PATH of Node.js programs.
need_node_grpc() {
  export NODE_PATH=$cache/node-grpc/node_modules${NODE_PATH:+:$NODE_PATH}
  from_npm node-grpc
}

need_node_http() { from_npm node-http; }

# Copies gRPC's official interop client and server, with their dependencies, into the cache.
need_grpc_interop() {
  local pom folder=$cache/grpc-interop
  pom=$(dirname "${BASH_SOURCE[0]}")/grpc-interop/pom.xml
  ! cmp -s "$pom" "$folder/installed-pom.xml" || return 0
  echo "Fetching gRPC's interop tests"
  rm -rf "$folder" && mkdir -p "$folder" &&
    quietly "$folder.log" mvn -B -f "$pom" dependency:copy-dependencies -DoutputDirectory="$folder" &&
    cp "$pom" "$folder/installed-pom.xml"
}

need_gradle() { [ -x "$cache/gradle/bin/gradle" ] || from_conda gradle --no-deps gradle=9.3.1; }

# The class Keycloak in tests/multi-jvm names the same directory.
need_keycloak() {
  local version=26.7.3
  local folder=$cache/keycloak-$version
  [ ! -d "$folder" ] || return 0
  echo "Fetching Keycloak"
  rm -rf "$folder.new" && mkdir -p "$folder.new" || return
  (cd "$folder.new" && quietly "$folder.log" mvn -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy \
    "-Dartifact=org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory=. &&
    tar -xzf ./*.tar.gz --strip-components=1 && rm ./*.tar.gz) && mv "$folder.new" "$folder"
}

# Sets jdk to the home directory of a JDK.
# Usage: need_jdk <major version>
need_jdk() {
  for jdk in "${JAVA_HOME:-}" /usr/lib/jvm/* "$cache/jdk-$1/lib/jvm"; do
    [ -x "$jdk/bin/javac" ] && grep -qs "^JAVA_VERSION=\"$1[.\"]" "$jdk/release" && return
  done
  from_conda "jdk-$1" "openjdk=$1" && return
  echo "JDK $1 is missing. Install it in /usr/lib/jvm, or install micromamba." >&2
  return 1
}

need_jdk_25() { need_jdk 25; }

# Provides the given tools. In CI, it exits at once if one is unavailable, because the tests would fail much later.
# Usage: need_test_tools <name of a need_ function without the prefix>...
need_test_tools() {
  local tool
  mkdir -p "$cache"
  for tool in "$@"; do
    "need_$tool" && continue
    is_ci || continue
    echo "Missing prerequisite: ${tool//_/ }. Provide it as tests/README.md describes, or unset CI to skip its tests." >&2
    exit 1
  done
}

# Runs tests that Maven has compiled and described with the profile "runner". If record is true, it records their durations.
# Usage: run_suite <directory of the descriptions> <directory of the run> <regex for the classes> <argument of SuiteRunner>...
run_suite() {
  # The runner's class path is also that of the test JVMs, so it must not have the libraries of the runner's own tests.
  local libraries
  libraries=$(tr : '\n' <"$1/actormesh-test-runner/dependencies.txt" | grep -v /io/netty/ | paste -sd : -)
  "$(java_command)" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$PWD/tests/runner/target/classes:$libraries" \
    "-Dtest.modules=$1" "-Dtest.run=$2" "-Dtest.only=$3" "-Dtest.record=${record:-false}" io.actormesh.test.runner.SuiteRunner "${@:4}"
}
