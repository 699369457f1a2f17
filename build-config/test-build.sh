# Builds the modules for ./test. Source this file after needs.sh, in the project's root.

build_log=target/build.log
build_inputs=target/build-inputs.txt
maven=(mvn -B --no-transfer-progress -Ddashboard.required -Dfat-jars.skip -Prunner)

# Sets modules and programs to what the selected classes need. It exits if the selection is empty.
# Usage: plan_build <suite> <regex for the classes>
plan_build() {
  local classes=target/test-selection plan
  # package-info.java has an annotation from a library.
  "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -encoding UTF-8 -d $classes \
    $(find tests/runner/src/main/java/io/actormesh/test/selection -name '*.java' ! -name package-info.java)
  plan=$("$(java_command)" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp $classes io.actormesh.test.selection.BuildPlan "$@") || exit
  modules=$(sed -n 1p <<<"$plan")
  programs=$(sed -n 2p <<<"$plan")
}

# Builds all modules with the static checks.
# Usage: build_from_clean <suite>
build_from_clean() {
  rm -f $build_inputs
  remove_stale_output
  quietly target/error-prone.log build-config/error-prone/build-agent
  local options='-javaagent:target/error-prone/agent.jar=target/error-prone/class-path.txt -XX:-UseSerialGC -XX:+UseParallelGC'
  # Error Prone runs long enough to gain from the C2 compiler, which .mvn/jvm.config disables. Without these limits, C2
  # itself would use a third of the build's CPU time.
  options+=' -XX:TieredStopAtLevel=4 -XX:FreqInlineSize=50 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500'
  options+=' -XX:-DoEscapeAnalysis -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0'
  run_maven "$1" "$options" verify
}

# Compiles what has changed in the given modules and their dependencies, without the static checks.
# Usage: build_changes <suite> <comma-separated module directories, or an empty string for all>
build_changes() {
  remove_stale_output
  mark_outdated_modules
  run_maven "$1" '' -Punchecked ${2:+--projects "tests/runner,$2" --also-make} package
}

# Prints the directory of a module, and those of the modules below it.
module_directories() {
  local module
  echo "$1"
  for module in $(sed -n 's|.*<module>\(.*\)</module>.*|\1|p' "$1/pom.xml"); do module_directories "$1/$module"; done
}

# Maven recompiles a module whose sources have changed, but ignores a changed POM or JDK, and keeps the copy of a deleted
# resource. The first line of $build_inputs is therefore a checksum of the POMs and the JDK, and the others list the sources.
remove_stale_output() {
  local modules checksum inputs stale
  modules=$(module_directories .)
  checksum=$({ "$(java_command)" -version 2>&1; pwd -P; cat .mvn/jvm.config $(printf '%s/pom.xml ' $modules); } | cksum)
  inputs=$(echo "$checksum"; find $(printf '%s/src ' $modules) -type f 2>/dev/null || true)
  if [ "$(head -n 1 $build_inputs 2>/dev/null)" = "$checksum" ]; then
    stale=$(grep -vxFf <(echo "$inputs") $build_inputs | sed 's|/src/test/.*|/target/test-classes|; s|/src/.*|/target|') || true
  else
    stale=$(printf '%s/target ' $modules)
  fi
  rm -rf $stale
  mkdir -p target
  echo "$inputs" >$build_inputs
}

# Maven recompiles a module for a changed dependency only if both are in the same build. A module that an earlier, partial
# build has left out would keep its outdated classes. Without its list of input files, Maven compiles it again.
mark_outdated_modules() {
  local status=target/maven-status/maven-compiler-plugin description directory dependency
  for description in target/test-modules/*/dependencies.txt; do
    [ -f "${description%/*}/test-module.properties" ] || continue
    directory=$(sed -n 's/^directory=//p' "${description%/*}/test-module.properties")
    while read -r dependency; do
      [ "$dependency/$status/compile/default-compile/createdFiles.lst" -nt "$description" ] || continue
      rm -f "$directory/$status"/*/*/inputFiles.lst
      break
    done < <(tr : '\n' <"$description" | sed -n -E 's#/target/(classes|[^/]+\.jar)$##p')
  done
}

# Usage: run_maven <suite> <JVM options> <Maven argument>...
run_maven() {
  # A larger heap saves about a fifth of the compilation time.
  local options="$2 -Xms2g -XX:NewSize=1g ${MAVEN_OPTS:-}" profile=-Pall
  [[ $1 != @(basic|soak) ]] || profile=-P$1
  shift 2
  # Page faults are expensive in a virtual machine. In this mode, the kernel provides huge pages only on request.
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    options="-XX:+UseTransparentHugePages -Dtest.jvm.machine=-XX:+UseTransparentHugePages $options"
  fi
  ! MAVEN_OPTS=$options "${maven[@]}" "$profile" -T 2 --fail-at-end "$@" >$build_log 2>&1 || return 0
  sed -n -E '/To see the full stack trace/q; /^\[ERROR\] .|^\[WARNING\] .*\.java:\[[0-9]+/p' $build_log | cut -c1-400 | sed -n 1,200p
  echo "The build FAILED, so no test has run. Maven's log: $build_log"
  exit 1
}
