import { runDocker } from '../runner/docker.ts'
import type { Fault } from './fault.ts'

/**
 * Creates the control for planned restarts. It breaks nothing: web03, which no balancer knows, starts as a restarted
 * web server would, and healing removes it. A pause that it causes comes from sharing the machine.
 */
export const createUnrelatedStartFault = (): Fault => ({
  name: 'start of web03, which gets no requests',
  inject: async lab => {
    await lab.recreate({}, 'web03')
    await lab.waitUntilHealthy('web03')
  },
  heal: async lab => void (await lab.compose(['rm', '--stop', '--force', 'web03'])),
  isHealed: async lab =>
    (await runDocker(['ps', '--quiet', '--filter', `name=${lab.container('web03')}`])).trim() === ''
})
