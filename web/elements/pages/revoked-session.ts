// Leaves a signed-in page once its session turns out to be revoked.

import { redirectToLoginWithOutboxState } from '../../outbox/page-outbox.ts'
import { readAccountIdFromPage } from '../../shared/account.ts'
import { handleRevocation, onRevocation } from '../../shared/revocation.ts'

function leavePage(): void {
  // The login page may be slow to come, and Back may restore this one.
  document.body.style.display = 'none'
  addEventListener('pageshow', () => location.reload())
  // A picture that is being sent must reach the outbox first. Its form then redirects.
  if (!document.querySelector('picture-form [aria-disabled="true"]')) redirectToLoginWithOutboxState()
}

if (readAccountIdFromPage()) onRevocation(leavePage)
// A hard reload bypasses the service worker, and that of release 1.4 ignores the header.
else if (document.body.dataset.revoked !== undefined) void handleRevocation()
