# Shared by .ci/run and .ci/full: runs stages, times them, and prints the summary. Source it from the repository's root.

export CI=true
# Timeouts only end what hangs, so they can be generous on a busy machine.
export CARRINHO_TEST_PATIENCE=${CARRINHO_TEST_PATIENCE:-3}
exec </dev/null

# The summary fits into the last 40 lines of the output.
SUMMARY_LINES=40
# Ends a test file that hangs, so that the summary can still name it.
TEST_FILE_TIMEOUT_MS=1800000

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
touch "$work/stages" "$work/failures"
failed_stages=0

format_duration() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# stage NAME COMMAND…: runs the command and records its result. The command may write one line for each failure to the file that
# CARRINHO_CI_FAILURES names. If it fails without doing so, the reason is taken from its output.
stage() {
  local name=$1 started=$SECONDS status result=passed
  shift
  printf '\n== %s\n' "$name"
  : >"$work/reasons"
  # tee survives Ctrl-C, so that the command can still write while it stops its servers.
  CARRINHO_CI_FAILURES=$work/reasons "$@" 2>&1 | tee -i "$work/output"
  status=${PIPESTATUS[0]}
  if [ "$status" -ne 0 ]; then
    result=FAILED
    failed_stages=$((failed_stages + 1))
    [ -s "$work/reasons" ] || extract_errors "$status" >"$work/reasons"
    awk -v name="$name" '{ print name ": " $0 }' "$work/reasons" >>"$work/failures"
  fi
  printf '%-12s %-7s %7s\n' "$name" "$result" "$(format_duration $((SECONDS - started)))" >>"$work/stages"
  return "$status"
}

# Prints the errors of tsc and Biome if the output has any, and otherwise its last lines.
extract_errors() {
  grep -E 'error TS[0-9]+|^[^ ]+\.[a-z]+(:[0-9]+:[0-9]+)? [a-zA-Z/]+ .*━' "$work/output" | sed 's/ *━.*//' | grep . ||
    { grep . "$work/output" | tail -n 5; echo "exit code $1"; }
}

# Prints the stages and the failures, then exits. Failures share lines when there are more of them than lines.
finish() {
  local room=$((SUMMARY_LINES - 2 - $(wc -l <"$work/stages"))) count result=passed
  count=$(wc -l <"$work/failures")
  [ "$failed_stages" -eq 0 ] || result=FAILED
  printf '\n== Summary (CARRINHO_TEST_SEED=%s)\n' "$CARRINHO_TEST_SEED"
  cat "$work/stages"
  awk -v count="$count" -v per_line=$(((count + room - 1) / room)) \
    '{ printf "%s%s", $0, (NR % per_line && NR < count) ? " | " : "\n" }' "$work/failures"
  printf '%-12s %-7s %7s\n' total "$result" "$(format_duration "$SECONDS")"
  exit $((failed_stages > 0))
}

install_dependencies() {
  node -e '
    const [major, minor] = process.versions.node.split(".").map(Number)
    if (major < 20 || (major === 20 && minor < 19)) {
      console.error(`Node 20.19 or newer is needed, and this is ${process.version}`)
      process.exit(1)
    }' &&
    npm ci --no-audit --no-fund --engine-strict &&
    npm test -- --install
}

# run_tests PATH…: runs every test in these files and folders, on all engines. It starts and stops the servers, and a
# missing one is an error.
run_tests() { npm run test:all -- "--test-timeout=$TEST_FILE_TIMEOUT_MS" "$@"; }

# run_tests_on ENGINES PATH…
run_tests_on() { CARRINHO_TEST_ENGINES=$1 run_tests "${@:2}"; }

# run_deploy_tests PATH…
run_deploy_tests() {
  lab/offline/engine.sh up && lab/offline/base-image.sh && run_tests --test-concurrency=1 "$@"
  local status=$?
  lab/offline/engine.sh down
  return "$status"
}

run_quick_tests() { npm test -- "--test-timeout=$TEST_FILE_TIMEOUT_MS" "$@"; }

# run_fixed_simulation_seeds COUNT OFFLINE_COUNT
run_fixed_simulation_seeds() {
  npm run simulate -- --seed 50025 --runs "$1" && npm run simulate -- --offline --seed 1 --runs "$2"
}
