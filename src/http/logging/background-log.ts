import type { FastifyInstance } from 'fastify'
import { AppError } from '../../shared/errors.ts'

/**
 * Creates an error handler for background work. It logs a throttled warning, but only a debug line for an AppError,
 * because outages are logged elsewhere.
 */
export const createBackgroundFailureLogger =
  (app: FastifyInstance, message: string) =>
  (err: unknown): void =>
    err instanceof AppError
      ? app.log.debug({ err }, message)
      : app.logThrottled(message, () => app.log.warn({ err }, message))
