// Entry point of the cluster demonstration page, which shows which server and database node respond, and whether any
// acknowledged write is missing.

import '../cluster/response-strip.ts'
import '../cluster/response-status.ts'
import '../cluster/response-shares.ts'
import '../cluster/request-path.ts'
import '../cluster/slow-nodes.ts'
import '../cluster/fault-list.ts'
import '../cluster/session-panel.ts'
import '../cluster/ledger-panel.ts'
// Imported last, as it calls the other elements as soon as it is defined.
import '../cluster/cluster-watch.ts'
