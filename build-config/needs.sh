# Checks the prerequisites of ./demo, ./test and ./meshctl. Missing packages are installed when running as root on
# Debian; otherwise installation instructions are printed. Source this file from bash with "set -euo pipefail".

cache=${XDG_CACHE_HOME:-$HOME/.cache}/actormesh
# This directory has the file <commit>-all for each commit that has passed ./test --all, and <commit>-release for ./test --release.
passed_runs=$cache/passed-runs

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
  quietly "$cache/apt.log" apt-get update || return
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
