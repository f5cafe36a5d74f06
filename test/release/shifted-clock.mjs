// Preloaded into a server, so that its clock starts at CARRINHO_TEST_NOW, in milliseconds since 1970, and runs on from there.

const RealDate = Date
const offsetMs = Number(process.env.CARRINHO_TEST_NOW) - RealDate.now()

globalThis.Date = class extends RealDate {
  constructor(...parts) {
    super(...(parts.length > 0 ? parts : [RealDate.now() + offsetMs]))
  }

  static now() {
    return RealDate.now() + offsetMs
  }
}
