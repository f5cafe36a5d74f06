// Faster equivalents of two functions of nunjucks' runtime, which take a third of the time to render a list.
// Templates cannot avoid them. test/unit/http/nunjucks-patch.test.ts compares them with the originals.

import nunjucks from 'nunjucks'

interface Frame {
  variables: { loop?: Record<string, unknown>; [name: string]: unknown }
  set(name: string, value: unknown, resolveUp?: boolean): void
}

/** The parts of nunjucks that its type declarations leave out. */
interface NunjucksInternals {
  runtime: { Frame: { prototype: Frame } }
  lib: { escape(text: string): string }
}

const { runtime, lib } = nunjucks as unknown as NunjucksInternals
const { set: originalSet } = runtime.Frame.prototype
const { escape: originalEscape } = lib

const LOOP_PROPERTIES = new Map(
  ['index', 'index0', 'revindex', 'revindex0', 'first', 'last', 'length'].map(name => [`loop.${name}`, name])
)

/** A loop sets eight variables for each row, and the original splits each name at its dots. */
function setVariable(this: Frame, name: string, value: unknown, resolveUp?: boolean): void {
  const loopProperty = LOOP_PROPERTIES.get(name)
  if (resolveUp) originalSet.call(this, name, value, resolveUp)
  else if (loopProperty !== undefined) {
    this.variables.loop ||= {}
    this.variables.loop[loopProperty] = value
  } else if (name.includes('.')) originalSet.call(this, name, value)
  else this.variables[name] = value
}

export function patchNunjucks(): void {
  runtime.Frame.prototype.set = setVariable
  // Most values have nothing to escape, and testing is cheaper than replacing.
  lib.escape = text => (/[&"'<>\\]/.test(text) ? originalEscape(text) : text)
}
