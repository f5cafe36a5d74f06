import type { FastifyInstance } from 'fastify'
import Type from 'typebox'
import { TOKEN_SCOPES } from '../../accounts/tokens/schema.ts'
import { getApiCaller } from '../../http/api/bearer.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'

const accountSchema = Type.Object(
  {
    name: Type.String({ description: 'What the account’s owner is called.' }),
    email: Type.String({ description: 'The account’s email.' }),
    scope: Type.String({ enum: [...TOKEN_SCOPES], description: 'What the token may do.' })
  },
  {
    $id: 'Account',
    description: 'Whom a token acts for.',
    examples: [{ name: 'Ana Sousa', email: 'ana@example.org', scope: 'write' }]
  }
)

export function registerCurrentAccountApiRoute(api: FastifyInstance): void {
  api.addSchema(accountSchema)
  const operations = createOperationGroup(api, 'account')
  operations.get(
    '/account',
    {
      operationId: 'getAccount',
      summary: 'The account and scope of the token',
      success: { description: 'The account.', body: createSchemaRef('Account') }
    },
    async request => {
      const { account, scope } = getApiCaller(request)
      return { name: account.name, email: account.email, scope }
    }
  )
}
