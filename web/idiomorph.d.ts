/** Declares the part of idiomorph that we use; the package has no types of its own. */
declare module 'idiomorph' {
  export const Idiomorph: {
    /** Updates `oldNode` to match `newNode`, and preserves shared elements, the focus and scroll positions. */
    morph(
      oldNode: Element,
      newNode: Element,
      options?: { callbacks?: { beforeNodeRemoved?: (node: Node) => boolean } }
    ): unknown
  }
}
