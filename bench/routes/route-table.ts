/** The application's routes, as Fastify registers them. */
import type { FastifyInstance } from 'fastify'
import { startInProcessServerWithNewDb } from '../../test/helper/in-process.ts'
import { runWithCleanup } from '../scope.ts'

export interface Route {
  method: string
  url: string
}

export const formatRoute = ({ method, url }: Route): string => `${method} ${url}`

/** The routes below `/carrinho` are those of `/listas/:list`, and HEAD runs the handler of GET. */
const isAlias = ({ method, url }: Route): boolean => method === 'HEAD' || url.startsWith('/carrinho/')

/** @param env must configure every optional feature */
export async function readRouteTable(env: Record<string, string>): Promise<Route[]> {
  const routes: Route[] = []
  const recordRoutes = (app: FastifyInstance) =>
    app.addHook('onRoute', ({ method, url }) => void routes.push(...[method].flat().map(method => ({ method, url }))))
  await runWithCleanup(scope => startInProcessServerWithNewDb(scope, recordRoutes, env))
  return routes.filter(route => !isAlias(route))
}

const PARAMETER = /:\w+|\*/g
const countParameters = ({ url }: Route): number => url.match(PARAMETER)?.length ?? 0

/** Creates a function that returns the route which serves a request. */
export function createRouteFinder(routes: readonly Route[]): (method: string, path: string) => Route | undefined {
  const patterns = routes
    .toSorted((a, b) => countParameters(a) - countParameters(b) || b.url.length - a.url.length)
    .map(route => ({ route, pattern: new RegExp(`^${route.url.replace(/\/$/, '').replace(PARAMETER, '[^/]+')}/?$`) }))
  return (method, path) => {
    const pathname = path.replace(/\?.*/, '').replace(/^\/carrinho\//, '/listas/first/')
    return patterns.find(({ route, pattern }) => route.method === method && pattern.test(pathname))?.route
  }
}

/** @throws Error if the route has a parameter without a value */
export const fillRouteParameters = ({ url }: Route, values: Record<string, string>): string =>
  url.replace(PARAMETER, name => {
    const value = values[name]
    if (value === undefined) throw new Error(`no value for ${name} in ${url}`)
    return value
  })
