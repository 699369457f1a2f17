// Bundles the dashboard unless the output is up to date. Usage: node build.mjs <directory>
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

process.chdir(dirname(fileURLToPath(import.meta.url)));

const SOURCE = "src/main/web";
const API = "../admin/src/main/resources/io/actormesh/runtime/admin/openapi.yaml";
const target = process.argv[2] ?? "target/classes/io/actormesh/dashboard";

const packages = fingerprint(["package.json", "package-lock.json", ".npmrc"]);
const sources = readdirSync(SOURCE).map((file) => join(SOURCE, file));
const inputs = fingerprint(["build.mjs", "schemas.mjs", "tsconfig.json", API, ...sources]);
const buildKey = `${packages} ${inputs} ${target}`;
const BUNDLE_MARKER = "node_modules/.bundled";

if (!existsSync(join(target, "index.html")) || read(BUNDLE_MARKER) !== buildKey) {
  install();
  await generateTypes();
  checkTypes();
  await bundle();
  writeFileSync(BUNDLE_MARKER, buildKey);
}

function fingerprint(files) {
  const hash = createHash("sha256");
  files.sort().forEach((file) => hash.update(file).update("\0").update(readFileSync(file)));
  return hash.digest("hex");
}

function read(file) {
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

/** Installs the packages if they have changed. They are stored outside target/, so a clean build needs no network. */
function install() {
  const marker = "node_modules/.installed";
  if (read(marker) !== packages) {
    run("npm", ["ci", "--no-progress", "--loglevel=error"], { shell: process.platform === "win32" });
    writeFileSync(marker, packages);
  }
}

async function generateTypes() {
  const { toTypeScript } = await import("./schemas.mjs");
  mkdirSync("target", { recursive: true });
  writeFileSync("target/schemas.ts", toTypeScript(readFileSync(API, "utf8")));
}

function checkTypes() {
  run(process.execPath, ["node_modules/typescript/bin/tsc", "--pretty", "false"]);
}

function run(command, args, options = {}) {
  const { error, status } = spawnSync(command, args, { stdio: "inherit", ...options });
  if (error || status !== 0) {
    console.error(`${command} ${args.join(" ")} failed${error ? `: ${error.message}` : ""}`);
    process.exit(1);
  }
}

async function bundle() {
  const { build } = await import("esbuild");
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  const { metafile } = await build({
    entryPoints: { app: join(SOURCE, "main.tsx") },
    outdir: target,
    bundle: true,
    minify: true,
    format: "esm",
    target: "es2022",
    jsx: "automatic",
    jsxImportSource: "preact",
    legalComments: "none",
    metafile: true,
    logLevel: "warning",
  });
  for (const file of ["index.html", "icon.svg"]) {
    cpSync(join(SOURCE, file), join(target, file));
  }
  writeFileSync(join(target, "licenses.txt"), licenses(Object.keys(metafile.inputs)));
}

/** Returns the license texts of the packages that are included in the bundle. */
function licenses(files) {
  const used = files.flatMap((file) => file.match(/^node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []);
  return [...new Set(used)]
    .sort()
    .map((directory) => {
      const { name, version } = JSON.parse(read(join(directory, "package.json")));
      const license = ["LICENSE", "LICENSE.md", "LICENSE.txt"].map((file) => read(join(directory, file))).find(Boolean);
      return `${name} ${version}\n\n${license.trim()}\n`;
    })
    .join(`\n${"-".repeat(80)}\n\n`);
}
