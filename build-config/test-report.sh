# Turns Maven's output into the short report of ./test, which sources this file.
# Maven must run with -T and with thread names in its log: they identify the module that a line belongs to.

elapsed() { printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60)); }

# Reads Maven's output. Prints a line when a module starts, a test fails, or a module's tests finish.
print_progress() {
  local line module message
  local prefix='^\[mvn-builder-(io\.actormesh:)?actormesh-([a-z-]+)[^]]*\] \[[A-Z]+\] (.*)$'
  local totals='^Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+)$'
  local failed='\[ERROR\] (io\.actormesh[^ ]*.*) -- Time elapsed.*<<< (FAILURE|ERROR)!$'
  while IFS= read -r line; do
    if [[ $line =~ $failed ]]; then
      printf '%6s  FAILED %s\n' "$(elapsed)" "${BASH_REMATCH[1]}"
    elif [[ $line =~ $prefix ]]; then
      module=${BASH_REMATCH[2]}
      message=${BASH_REMATCH[3]}
      if [[ $message == 'Building Actormesh'* ]]; then
        printf '%6s  %-20s started\n' "$(elapsed)" "$module"
      elif [[ $message =~ $totals ]]; then
        printf '%6s  %-20s %s\n' "$(elapsed)" "$module" "$(format_counts "${BASH_REMATCH[@]:1}")"
      fi
    fi
  done
}

format_counts() { # <tests> <failures> <errors> <skipped>
  printf '%d passed, %d failed, %d skipped' $(($1 - $2 - $3 - $4)) $(($2 + $3)) "$4"
}

# Succeeds if Surefire has reported a failed test, or a test JVM that crashed or timed out and therefore wrote no report.
tests_failed() { # <log>
  grep -q -E '^\[[^]]*\] \[ERROR\] (Tests run:|There are test failures|There was a timeout)|SurefireBooterForkException' "$1"
}

# Prints one line for each program or system feature that the class Prerequisites has reported as missing.
print_missing_prerequisites() {
  find . -name node_modules -prune -o -path '*/target/surefire-reports/*-output.txt' \
    -exec sed -n 's/^Missing prerequisite: \(.*\)/Did not run the tests that need \1./p' {} + | sort -u
}

# Prints Surefire's list of failed tests for each module, then the errors that failed the build.
print_failures() { # <log>
  echo
  awk '
    { thread = $1; line = $0; sub(/^\[[^]]*\] \[[A-Z]+\] ?/, "", line) }
    /\[ERROR\] (Failures|Errors): *$/ { listing = 1 }
    /\] Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+$/ { listing = 0 }
    thread == "[main]" && /\[ERROR\] To see the full stack trace/ { exit }
    listing && (thread ~ /^\[mvn-builder/ || line == $0) && line != "" { print line; next }
    /^Crashed tests:/ && (getline) > 0 && !crashed[$0]++ { print "The test JVM crashed in " $0 }
    /\[WARNING\] .*\.java:\[[0-9]+/ || thread == "[main]" && /\[ERROR\] ./ { print line }
  ' "$1" | cut -c1-400 | sed -n 1,200p
  echo
  sed -n 's/^\[main\] \[INFO\] \(.*[^ .]\) \.* *SKIPPED$/Skipped because an upstream module failed: \1/p' "$1"
  echo "Stack traces and node logs: <module>/target/surefire-reports/. Maven's log: $1"
}

print_summary() { # <Maven's exit status>
  local counts
  # Only the attributes of the opening element count: the rest of a report can quote arbitrary text.
  read -r -a counts < <(find . -name node_modules -prune -o -path '*/target/surefire-reports/TEST-*.xml' \
    -exec grep -m 1 -h '<testsuite ' {} + | awk '
      function count(name) {
        return match($0, " " name "=\"[0-9]+") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : 0
      }
      { tests += count("tests"); failures += count("failures"); errors += count("errors"); skipped += count("skipped") }
      END { print tests + 0, failures + 0, errors + 0, skipped + 0 }')
  echo
  echo "The build $([ "$1" -eq 0 ] && echo passed || echo FAILED) after $((SECONDS / 60)) min $((SECONDS % 60)) s."
  format_counts "${counts[@]}"
  echo
}
