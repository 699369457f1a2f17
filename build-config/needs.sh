# Checks the prerequisites of ./demo, ./test and ./meshctl. Missing packages are installed when running as root on
# Debian; otherwise installation instructions are printed. Source this file from bash with "set -euo pipefail".

cache=${XDG_CACHE_HOME:-$HOME/.cache}/actormesh

# Prints the major version of the JDK, or 0 if no JDK is installed.
jdk_version() {
  local javac=javac
  [ -z "${JAVA_HOME:-}" ] || javac=$JAVA_HOME/bin/javac
  local version
  version=$("$javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p') || true
  echo "${version:-0}"
}

# Prints the major version of Node.js, or 0 if it is not installed.
node_version() {
  local version
  version=$(node --version 2>/dev/null | sed -n 's/^v\([0-9]*\).*/\1/p') || true
  echo "${version:-0}"
}

java_command() {
  if [ -n "${JAVA_HOME:-}" ]; then echo "$JAVA_HOME/bin/java"; else echo java; fi
}

is_debian() { command -v apt-get >/dev/null && command -v dpkg >/dev/null; }

# Runs a command and shows its output only if it fails.
# Usage: quietly <log file> <command>...
quietly() {
  local log=$1
  shift
  "$@" >"$log" 2>&1 || { cat "$log" >&2; return 1; }
}

# Updates the package lists once per run, because a fresh machine has none.
refresh_packages() {
  [ -z "${packages_refreshed:-}" ] || return 0
  quietly "$cache/apt.log" apt-get update
  packages_refreshed=yes
}

need_build_tools() {
  local missing=()
  [ "$(jdk_version)" -ge 17 ] || missing+=(default-jdk-headless)
  command -v mvn >/dev/null || missing+=(maven)
  # The dashboard build requires Node.js and npm.
  [ "$(node_version)" -ge 18 ] || missing+=(nodejs)
  command -v npm >/dev/null || missing+=(npm)
  [ ${#missing[@]} -gt 0 ] || return 0
  if ! is_debian; then
    echo "The build requires JDK 17 or later, Maven 3.8.7 or later, and Node.js 18 or later with npm." >&2
    echo "Install them and try again." >&2
    exit 1
  fi
  if [ "$(id -u)" -ne 0 ]; then
    echo "Run the following command, then try again:" >&2
    echo "  sudo apt-get update && sudo apt-get install -y ${missing[*]}" >&2
    exit 1
  fi
  mkdir -p "$cache"
  refresh_packages
  echo "Installing ${missing[*]}"
  DEBIAN_FRONTEND=noninteractive quietly "$cache/apt.log" \
    apt-get install -y --no-install-recommends "${missing[@]}"
  [ "$(jdk_version)" -ge 17 ] || {
    echo "JDK 17 or later is required, but JAVA_HOME or PATH points to JDK $(jdk_version)." >&2
    exit 1
  }
  [ "$(node_version)" -ge 18 ] || {
    echo "Node.js 18 or later is required, but PATH points to Node.js $(node_version)." >&2
    exit 1
  }
}

# promtool validates the /metrics output. It is extracted from the Debian package, because installing the package
# would start a Prometheus server.
need_promtool() {
  PATH=$PATH:$cache/prometheus/usr/bin
  command -v promtool >/dev/null && return 0
  if ! is_debian; then
    echo "The tests require promtool (part of Prometheus) on the PATH." >&2
    exit 1
  fi
  mkdir -p "$cache"
  [ "$(id -u)" -ne 0 ] || refresh_packages
  echo "Fetching promtool"
  (cd "$cache" && quietly "$cache/apt.log" apt-get download prometheus) || {
    echo "Run the following command, then try again:" >&2
    echo "  sudo apt-get update" >&2
    exit 1
  }
  rm -rf "$cache/prometheus"
  dpkg -x "$cache"/prometheus_*.deb "$cache/prometheus"
  rm -f "$cache"/prometheus_*.deb
}

# The tests use a real Consul agent. The last Debian release that included Consul is bullseye, so the package is
# downloaded from the bullseye suite of this machine's Debian mirror and extracted without being installed.
need_consul() {
  PATH=$PATH:$cache/consul/usr/bin
  command -v consul >/dev/null && return 0
  local source
  source=$(debian_source)
  if [ -z "$source" ]; then
    echo "The tests require Consul 1.8 or later on the PATH." >&2
    exit 1
  fi
  echo "Fetching consul"
  local apt=$cache/apt-bullseye
  mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial"
  echo "deb $source bullseye main" >"$apt/sources.list"
  local options=(-o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists"
    -o "Dir::Cache=$apt/cache" -o Dir::Etc::preferences=- -o Dir::Etc::preferencesparts=- -o APT::Sandbox::User=)
  (cd "$apt" && quietly apt.log apt-get "${options[@]}" update &&
    quietly apt.log apt-get "${options[@]}" download consul) || exit 1
  rm -rf "$cache/consul"
  dpkg-deb -x "$apt"/consul_*.deb "$cache/consul"
  rm -rf "$apt"
}

# Prints the APT source of this machine's Debian mirror, or nothing on other systems.
debian_source() {
  is_debian || return 0
  mkdir -p "$cache"
  [ "$(id -u)" -ne 0 ] || refresh_packages
  local uri keys=/usr/share/keyrings/debian-archive-keyring.gpg
  uri=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' 'Component: main' | sed -n 1p)
  [ -z "$uri" ] || echo "$([ ! -e $keys ] || echo "[signed-by=$keys]") $uri"
}

# Extracts a server from Debian packages without installing them, because that would start the server. On other
# systems, the tests that need the server are skipped.
# Usage: unpack_server <cache directory> <display name> <package>...
unpack_server() {
  local folder=$cache/$1 name=$2 package
  shift 2
  [ ! -d "$folder" ] || return 0
  if ! is_debian; then
    echo "Skipping the tests that need $name: the packages are available only on Debian."
    return 0
  fi
  mkdir -p "$folder.new"
  [ "$(id -u)" -ne 0 ] || refresh_packages
  echo "Fetching $name"
  (cd "$folder.new" && quietly "$cache/apt.log" apt-get download "$@") || exit 1
  for package in "$folder".new/*.deb; do dpkg -x "$package" "$folder.new"; done
  mv "$folder.new" "$folder"
}

# The documented configurations for reverse proxies and database connection poolers are tested with the real servers.
need_proxies() {
  unpack_server proxies "nginx and haproxy" nginx haproxy liblua5.3-0 libopentracing-c-wrapper0 libopentracing1
  unpack_server pgbouncer PgBouncer pgbouncer libc-ares2 libevent-2.1-7
}

# The discovery tests use a real Kubernetes API server, and the chart tests use Helm. Both are installed from
# conda-forge. The tests are skipped if that is not possible, because it requires x86-64 Linux and micromamba.
need_kubernetes() {
  PATH=$PATH:$cache/kubernetes/bin
  if [ "$(command -v kube-apiserver kubectl etcd helm | wc -l)" -eq 4 ]; then return 0; fi
  if [ "$(uname -sm)" != "Linux x86_64" ] || ! command -v micromamba >/dev/null; then
    echo "Skipping the Kubernetes tests: they require kube-apiserver, kubectl, etcd and helm on the PATH, or micromamba."
    return 0
  fi
  mkdir -p "$cache"
  echo "Fetching the Kubernetes API server"
  rm -rf "$cache/kubernetes"
  quietly "$cache/kubernetes.log" micromamba create -y -p "$cache/kubernetes" --override-channels -c conda-forge \
    kubernetes-server=1.34 kubernetes-client=1.34 etcd=3.4 kubernetes-helm=4 || exit 1
}

# The persistence tests start a real PostgreSQL server. They are skipped if neither PostgreSQL nor micromamba is
# installed.
need_postgresql() {
  local bin
  for bin in "$cache"/postgresql/bin /usr/lib/postgresql/*/bin; do PATH=$PATH:$bin; done
  ! command -v initdb >/dev/null || return 0
  if ! command -v micromamba >/dev/null; then
    echo "Skipping the PostgreSQL tests: they require initdb on the PATH, or micromamba."
    return 0
  fi
  mkdir -p "$cache"
  echo "Fetching PostgreSQL"
  quietly "$cache/postgresql.log" micromamba create -y -p "$cache/postgresql" --override-channels -c conda-forge \
    postgresql=17 || exit 1
}

# The tests of the state module also run against a real MariaDB.
need_mariadb() {
  local aio=libaio1
  # Debian 13 renamed this library.
  ! apt-cache show libaio1t64 >/dev/null 2>&1 || aio=libaio1t64
  unpack_server mariadb MariaDB mariadb-server-core "$aio" libnuma1 liburing2
}

# The web pages are tested in a real browser. On systems other than Debian, these tests are skipped if Chromium is
# missing.
need_chromium() {
  [ ! -x /usr/bin/chromium ] || return 0
  if ! is_debian; then
    echo "Skipping the browser tests: /usr/bin/chromium was not found."
    return 0
  fi
  if [ "$(id -u)" -ne 0 ]; then
    echo "Run the following command, then try again:" >&2
    echo "  sudo apt-get update && sudo apt-get install -y --no-install-recommends chromium" >&2
    exit 1
  fi
  mkdir -p "$cache"
  refresh_packages
  echo "Installing chromium"
  DEBIAN_FRONTEND=noninteractive quietly "$cache/apt.log" \
    apt-get install -y --no-install-recommends chromium
}

# Some tests run each node in a separate network namespace. They are skipped without root privileges and the ip
# command.
need_networks() {
  ! command -v ip >/dev/null || return 0
  if [ "$(id -u)" -ne 0 ] || ! is_debian; then
    echo "Skipping the network namespace tests: they require root privileges and iproute2."
    return 0
  fi
  mkdir -p "$cache"
  refresh_packages
  echo "Installing iproute2"
  DEBIAN_FRONTEND=noninteractive quietly "$cache/apt.log" apt-get install -y --no-install-recommends iproute2
}

# Installs the gRPC libraries that build-config/node-grpc pins, and puts them on the NODE_PATH of Node.js programs.
need_node_grpc() {
  local pinned folder=$cache/node-grpc
  pinned=$(dirname "${BASH_SOURCE[0]}")/node-grpc
  export NODE_PATH=$folder/node_modules${NODE_PATH:+:$NODE_PATH}
  ! cmp -s "$pinned/package-lock.json" "$folder/installed-lock.json" || return 0
  echo "Fetching gRPC for Node.js"
  mkdir -p "$folder"
  cp "$pinned/.npmrc" "$pinned/package.json" "$pinned/package-lock.json" "$folder"
  (cd "$folder" && quietly "$cache/node-grpc.log" npm ci) || exit 1
  cp "$pinned/package-lock.json" "$folder/installed-lock.json"
}

# The gRPC tests call a node with grpcurl. They are skipped if neither grpcurl nor micromamba is installed.
need_grpcurl() {
  PATH=$PATH:$cache/grpcurl/bin
  ! command -v grpcurl >/dev/null || return 0
  if ! command -v micromamba >/dev/null; then
    echo "Skipping the grpcurl tests: they require grpcurl on the PATH, or micromamba."
    return 0
  fi
  mkdir -p "$cache"
  echo "Fetching grpcurl"
  quietly "$cache/grpcurl.log" micromamba create -y -p "$cache/grpcurl" --override-channels -c conda-forge \
    grpcurl=1.9 || exit 1
}

# Copies gRPC's official interop client and server, with their dependencies, into the cache.
need_grpc_interop() {
  local pom folder=$cache/grpc-interop
  pom=$(dirname "${BASH_SOURCE[0]}")/grpc-interop/pom.xml
  ! cmp -s "$pom" "$folder/installed-pom.xml" || return 0
  echo "Fetching gRPC's interop tests"
  rm -rf "$folder"
  mkdir -p "$folder"
  quietly "$cache/grpc-interop.log" mvn -B -f "$pom" dependency:copy-dependencies -DoutputDirectory="$folder" || exit 1
  cp "$pom" "$folder/installed-pom.xml"
}
