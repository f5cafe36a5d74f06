// The page for demonstrations: who answers, by which way, and whether anything that was acknowledged is missing.

import '../cluster/response-strip.ts'
import '../cluster/response-status.ts'
import '../cluster/response-shares.ts'
import '../cluster/request-path.ts'
import '../cluster/slow-nodes.ts'
import '../cluster/fault-list.ts'
import '../cluster/session-panel.ts'
import '../cluster/ledger-panel.ts'
// Last, as it calls the other elements as soon as it is defined.
import '../cluster/cluster-watch.ts'
