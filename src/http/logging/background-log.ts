import type { FastifyInstance } from 'fastify'
import { AppError } from '../../shared/errors.ts'

/** Logs the failures of work that no request waits for. An outage (an AppError) has its own lines; anything else is a warning. */
export const createBackgroundFailureLogger =
  (app: FastifyInstance, message: string) =>
  (err: unknown): void =>
    err instanceof AppError
      ? app.log.debug({ err }, message)
      : app.logThrottled(message, () => app.log.warn({ err }, message))
