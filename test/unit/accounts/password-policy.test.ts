import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { findPasswordWeakness } from '../../../src/accounts/passwords/policy.ts'
import { REPO_ROOT } from '../../helper.ts'

const ana = { name: 'Inês Magalhães', email: 'ines.m.compras@padaria.example.pt' }

describe('password policy', () => {
  test('rejects common passwords regardless of case, accents, width and punctuation', () => {
    for (const password of [
      'password',
      '12345678',
      '123456789',
      'qwertyuiop',
      'iloveyou',
      'password1',
      'password123',
      'qwerty123',
      '1q2w3e4r',
      '1qaz2wsx',
      'abcd1234',
      'sunshine',
      'football',
      'trustno1',
      'passw0rd',
      'p@ssw0rd',
      'welcome1',
      'PASSWORD',
      'Password1',
      'SunShine',
      'ｐａｓｓｗｏｒｄ',
      'pass-word',
      'p a s s w o r d',
      'iloveyou!',
      'pássword',
      'palavra-passe',
      'palavrapasse',
      'senha123',
      'contraseña',
      'carrinho',
      'Contrasena',
      'teamomucho',
      'felicidade'
    ]) {
      assert.equal(findPasswordWeakness(password, ana), 'field.passwordCommon', password)
    }
  })

  test('rejects every entry of the common-password list, which has at least 3000 sorted, unique entries', () => {
    const words = readFileSync(join(REPO_ROOT, 'resources/common-passwords.txt'), 'utf8').split('\n').filter(Boolean)
    assert.ok(words.length >= 3000, 'ASVS 6.2.4 requires 3000')
    assert.deepEqual(words, [...new Set(words)].sort(), 'the list must be sorted and unique')
    for (const word of words) {
      assert.ok([...word].length >= 8, `${word} is too short to be chosen anyway`)
      assert.equal(findPasswordWeakness(word, ana), 'field.passwordCommon', word)
    }
  })

  test('rejects repeated characters and consecutive letters or digits', () => {
    for (const password of [
      'aaaaaaaaaaa',
      'ababababab',
      'xyzxyzxyzxyz',
      '🍊🍊🍊🍊🍊🍊🍊🍊',
      'bcdefghijk',
      '98765432',
      '........'
    ]) {
      assert.equal(findPasswordWeakness(password, ana), 'field.passwordCommon', password)
    }
  })

  test("rejects passwords built from the owner's name or e-mail address and a few digits", () => {
    for (const password of [
      'ines.m.compras@padaria.example.pt',
      'INES.M.COMPRAS@PADARIA.EXAMPLE.PT',
      'ines.m.compras',
      'inescompras',
      'Inês Magalhães',
      'inesmagalhaes',
      'magalhaes',
      'MagalhãesInês',
      'magalhaes2024',
      '1999ines.magalhaes',
      'ines+compras1',
      'padaria.example',
      'padaria2020',
      'Carrinho2027',
      'carrinho-ines',
      'inesinesines',
      'ines19991224'
    ]) {
      assert.equal(findPasswordWeakness(password, ana), 'field.passwordOwn', password)
    }
  })

  test('accepts other passwords, without character-class rules', () => {
    for (const password of [
      'uma frase curta',
      'pão com manteiga',
      'correct horse battery staple',
      'ines gosta de maçãs',
      'x7Fq!p2z',
      'magalhaes e o forno velho',
      'só ovos e azeite',
      '日本語のパスワード',
      '🍊🥖🧀🍇🍋🥑🥔🥚',
      '4821973560417'
    ]) {
      assert.equal(findPasswordWeakness(password, ana), undefined, password)
    }
    assert.equal(findPasswordWeakness('uma frase curta', { name: '', email: '' }), undefined)
    assert.equal(
      findPasswordWeakness('ana 482197356041', { name: 'Ana', email: 'ana@example.org' }),
      undefined,
      'a long run of digits beside the name is accepted'
    )
  })
})
