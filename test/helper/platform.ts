/** Test options that skip a test on Windows, because it runs a shell or Perl script. */
export const needsUnixTools = { skip: process.platform === 'win32' && 'Windows has no Unix shell or Perl' }
