// Converts the schemas of the admin API's OpenAPI document to TypeScript types.
import { parse } from "yaml";

/** Returns a TypeScript module that exports one type for each schema of the document. */
export function toTypeScript(document) {
  return Object.entries(parse(document).components.schemas)
    .map(([name, schema]) => `export type ${name} = ${typeOf(schema)};\n`)
    .join("");
}

function typeOf(schema) {
  if (schema.$ref) return schema.$ref.split("/").pop();
  if (schema.allOf) return schema.allOf.map(typeOf).join(" & ");
  if (schema.enum) return schema.enum.map((value) => JSON.stringify(value)).join(" | ");
  return [schema.type].flat().map((type) => named(type, schema)).join(" | ");
}

function named(type, schema) {
  switch (type) {
    case undefined:
      return "unknown";
    case "integer":
      return "number";
    case "array":
      return `Array<${typeOf(schema.items ?? {})}>`;
    case "object":
      return schema.properties ? fields(schema) : `Record<string, ${typeOf(schema.additionalProperties ?? {})}>`;
    default:
      return type;
  }
}

function fields({ properties, required = [] }) {
  const field = ([name, schema]) => `${JSON.stringify(name)}${required.includes(name) ? "" : "?"}: ${typeOf(schema)}`;
  return `{ ${Object.entries(properties).map(field).join("; ")} }`;
}
