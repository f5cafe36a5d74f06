#!/bin/sh
# ci.sh [NN…] [-- OPTION…]: starts a Docker engine if none runs, builds the images, runs the scenarios, and stops what it started.
# Without names it runs 01 to 09 and nothing-lost. The options go to `lab run`, and default to --short. Latency is reported, and
# fails a scenario only with --enforce-latency. Exits with 1 if a scenario fails; the others still run. Ends within LAB_CI_MINUTES.
set -u

# The body is one function because a shell reads its script as it runs, and this file may be edited meanwhile.
main() {
cd "$(dirname "$0")/.."
scenarios=
while [ $# -gt 0 ] && [ "$1" != -- ]; do scenarios="$scenarios $1"; shift; done
scenarios=${scenarios:-01 02 03 04 05 06 07 08 09 nothing-lost}
if [ $# -gt 0 ]; then shift; else set -- --short; fi
limit=$(( ${LAB_CI_MINUTES:-60} * 60 ))
began=$(date +%s)
left() { echo $(( limit - $(date +%s) + began )); }

# Extends the timeouts for a busy machine. Measurements are not affected.
LAB_TIME_FACTOR=${LAB_TIME_FACTOR:-2}; export LAB_TIME_FACTOR

# If the network has its own CA, use the certificate that this machine's npm already trusts.
if [ -z "${LAB_CA_FILE:-}" ]; then
  authority=${NODE_EXTRA_CA_CERTS:-$(npm config get cafile 2>/dev/null)}
  if [ -n "$authority" ] && [ "$authority" != null ] && [ -s "$authority" ]; then LAB_CA_FILE=$authority; export LAB_CA_FILE; fi
fi

lab() { node --import ./scripts/typescript.mjs lab/cli.ts "$@"; }
finish() {
  trap '' INT TERM
  lab down --data
  lab/offline/engine.sh down
}
trap 'finish; exit 130' INT TERM

lab/offline/engine.sh up && lab/offline/base-image.sh || { lab/offline/engine.sh down; exit 1; }
echo "lab: building the images ($(left) s left)"
spent="engine $(( $(date +%s) - began ))" since=$(date +%s)
# Build only the images of these scenarios' hosts. An unknown scenario is reported below.
profiles=$(for number in $scenarios; do sed -n 's/^COMPOSE_PROFILES=//p' "lab/scenarios/$number.env" 2>/dev/null; done | paste -sd, -)
if ! COMPOSE_PROFILES=$profiles timeout "$(left)" docker compose build >lab/build.log 2>&1; then
  tail -n 40 lab/build.log
  finish
  exit 1
fi

note_time() { spent="$spent, $1 $(( $(date +%s) - since ))"; since=$(date +%s); }
note_time images
# Delete the data of an earlier run, which may have been interrupted.
lab down --data

# The runner heals its faults and cleans up on TERM. KILL follows only if it does not exit.
run_scenario() { timeout --foreground --kill-after=90 "$(left)" node --import ./scripts/typescript.mjs lab/cli.ts run "$@"; }
# Collects failed checks to repeat them at the end, which survives when a long log is truncated.
note_failures() {
  # With another LAB_NET or LAB_NAME, the reports are in a subfolder.
  result=$(ls -t "lab/reports/$1/result.json" lab/reports/*/"$1/result.json" 2>/dev/null | head -n 1)
  failures="$failures$(node -p '
    const { claims, enforceLatency } = JSON.parse(require("node:fs").readFileSync(process.argv[2]))
    claims
      .filter(({ holds, kind }) => !holds && (kind !== "latency" || enforceLatency))
      .map(({ claim, evidence }) => `\n${process.argv[1]} FAILS ${claim}. Seen: ${evidence.replace(/\s+/g, " ")}`.slice(0, 600))
      .join("")' "$1" "$result" 2>/dev/null || printf '\n%s left no report' "$1")"
}
skip_scenario() { failed="$failed $1" failures="$failures$(printf '\n%s did not run: %s' "$1" "$2")"; }

passed=0 failed= failures=
for number in $scenarios; do
  [ -e "lab/scenarios/$number.ts" ] || { skip_scenario "$number" 'there is no such scenario'; continue; }
  [ "$(left)" -lt 60 ] && { skip_scenario "$number" 'no time was left'; continue; }
  if run_scenario "$number" "$@"; then passed=$((passed + 1)); else failed="$failed $number"; note_failures "$number"; fi
  note_time "$number"
done
lab report
finish
# .ci/stages.sh reads this file for its summary.
printf '%s\n' "$failures" | grep . | tee -a "${CARRINHO_CI_FAILURES:-/dev/null}"
echo "lab: seconds: $spent"
echo "lab: $passed scenarios passed, failed:${failed:- none}, in $(( $(date +%s) - began )) s"
[ -z "$failed" ]
}

main "$@"
exit
