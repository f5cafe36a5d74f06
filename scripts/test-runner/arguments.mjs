// @ts-check

const OWN_FLAGS = ['--all', '--fast', '--servers', '--install']

/** @typedef {ReturnType<typeof parseTestArguments>} TestArguments */

/** @param {string[]} args The command line of scripts/test.mjs. */
export function parseTestArguments(args) {
  const paths = args.filter(arg => !arg.startsWith('-'))
  const isAll = args.includes('--all')
  const isOnlyServers = args.includes('--servers')
  return {
    paths,
    nodeOptions: args.filter(arg => arg.startsWith('-') && !OWN_FLAGS.includes(arg)),
    isAll,
    isOnlyServers,
    isOnlyInstall: args.includes('--install'),
    /** Without --fast, files that are named on the command line run in full, as everything does with --all. */
    isQuick: args.includes('--fast') || !(isAll || isOnlyServers || paths.length > 0)
  }
}
