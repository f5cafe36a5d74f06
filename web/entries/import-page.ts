// Loaded on the import page. A preview is the response to a POST and is not cached, so Back could not show it again.
// Replacing its history entry makes Back load the empty page.

addEventListener('submit', () => history.replaceState(null, '', location.href))
