// All JSON in the console goes through this file: JSON.parse rounds numbers that the server stores exactly.
import { isLosslessNumber, isSafeNumber, LosslessNumber, parse, stringify } from 'lossless-json'

export type JsonObject = Record<string, unknown>

// parseNumber returns a number, or a LosslessNumber if a number would lose precision.
export const parseNumber = (text: string) => (isSafeNumber(text) ? Number(text) : new LosslessNumber(text))

// parseJson returns a LosslessNumber for each number that a JavaScript number cannot represent.
// biome-ignore lint/suspicious/noExplicitAny: same default as JSON.parse
export const parseJson = <T = any>(text: string) => parse(text, null, parseNumber) as T

// toJson serializes a value without rounding numbers. It returns "null" for undefined.
export const toJson = (value: unknown, indent?: number) => stringify(value, null, indent) ?? 'null'

// biome-ignore lint/suspicious/noExplicitAny: same default as Response.json
export const readJson = async <T = any>(response: Response) => parseJson<T>(await response.text())

export const isJsonObject = (value: unknown): value is JsonObject =>
  !!value && typeof value === 'object' && !Array.isArray(value) && !isLosslessNumber(value)

// parseVariables parses the variables that a user typed. Blank text means no variables.
export function parseVariables(text: string): JsonObject {
  const value = parseJson(text.trim() || '{}')
  if (!isJsonObject(value)) throw new Error(`Expected an object such as {"amount": 5}, found ${text.slice(0, 60)}`)
  return value
}

// mapScalars copies a JSON value, replacing everything that is not an array or an object.
export function mapScalars(value: unknown, replace: (scalar: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapScalars(item, replace))
  if (!isJsonObject(value)) return replace(value)
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, mapScalars(item, replace)]))
}
