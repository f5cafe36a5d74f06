import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toGaleraMembership } from '../../../src/store/drivers/galera-membership.ts'

const inspect = (
  nodes: string,
  incomingAddresses: string,
  names: string[] = [],
  size = incomingAddresses.split(',').length
) => toGaleraMembership({ clusterAddress: `gcomm://${nodes}`, incomingAddresses, size, names })

describe('the members of a Galera cluster', () => {
  test('are given by address without their names, and the missing one by its configured address', () => {
    assert.deepEqual(inspect('10.0.0.1,10.0.0.2:4567, 10.0.0.3?pc.wait_prim=no', '10.0.0.2:0,10.0.0.1:3306'), {
      members: ['10.0.0.1', '10.0.0.2'],
      missingCount: 1,
      candidates: ['10.0.0.3']
    })
  })

  test('are matched with the configured hosts by name too', () => {
    assert.deepEqual(inspect('a,b,c', '10.0.0.1:0,10.0.0.3:0', ['c', 'a']), {
      members: ['a', 'c'],
      missingCount: 1,
      candidates: ['b']
    })
  })

  test('are complete with an arbitrator, whether or not it is configured', () => {
    for (const nodes of ['', '10.0.0.1,10.0.0.2', '10.0.0.1,10.0.0.2,10.0.0.3'])
      assert.equal(inspect(nodes, '10.0.0.1:0,,10.0.0.2:0').missingCount, 0, nodes)
  })

  test('include an arbitrator whose empty address Galera has left out', () => {
    assert.deepEqual(inspect('10.0.0.1,10.0.0.2,10.0.0.3', '10.0.0.1:0,10.0.0.2:0', [], 3), {
      members: ['10.0.0.1', '10.0.0.2', 'an arbitrator'],
      missingCount: 0,
      candidates: ['10.0.0.3']
    })
  })

  test('lack a node if only an arbitrator is left beside the other', () => {
    assert.deepEqual(inspect('10.0.0.1,10.0.0.2', ',10.0.0.1:0'), {
      members: ['10.0.0.1', 'an arbitrator'],
      missingCount: 1,
      candidates: ['10.0.0.2']
    })
  })

  test('do not take the names of an earlier, larger view', () => {
    assert.deepEqual(inspect('a,b,c', '10.0.0.1:0', ['a', 'b', 'c']).members, ['10.0.0.1'])
  })
})
