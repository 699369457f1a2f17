// Completes the POM and the SBOM of a release. build-config/release runs it.
//   central                   validates the RELEASE_* variables, and prints "set" if they are set
//   pom FILE                  adds the fields that Maven Central requires
//   sbom FILE LOCK MANUAL     adds the JavaScript libraries of the dashboard's lock file and of the built manual
import { existsSync, readFileSync, writeFileSync } from "node:fs";

const HTTPS = [/^https:\/\/[^\s/]+\S*$/, "an https:// URL"];
const VARIABLES = {
  RELEASE_URL: HTTPS,
  RELEASE_SCM_URL: HTTPS,
  RELEASE_DEVELOPER_NAME: [/^\P{Cc}*\S\P{Cc}*$/u, "a name on one line"],
  RELEASE_DEVELOPER_EMAIL: [/^[^\s@]+@[^\s@]+$/, "an email address"],
};

const readJson = (file) => JSON.parse(readFileSync(file, "utf8"));

function central() {
  if (Object.keys(VARIABLES).every((name) => !process.env[name])) {
    return;
  }
  for (const [name, [pattern, expected]] of Object.entries(VARIABLES)) {
    const value = process.env[name] ?? "";
    // Maven would expand a property reference in the POM.
    if (!pattern.test(value) || value.includes("${")) {
      console.error(`Invalid ${name}: '${value}' (expected: ${expected}). Set all RELEASE_* variables or none.`);
      process.exitCode = 2;
    }
  }
  console.log("set");
}

/** Adds the fields to the POM from which all others inherit. The attributes keep Maven from appending each module's name to the URLs. */
function pom(file) {
  const [url, scm, name, email] = Object.keys(VARIABLES).map((key) => process.env[key].replace(/[<>&]/g, (c) => `&#${c.charCodeAt(0)};`));
  const fields = `  <url>${url}</url>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false"
       child.scm.url.inherit.append.path="false">
    <url>${scm}</url>
    <connection>scm:git:${scm}</connection>
    <developerConnection>scm:git:${scm}</developerConnection>
  </scm>
  <developers>
    <developer>
      <name>${name}</name>
      <email>${email}</email>
    </developer>
  </developers>
`;
  const text = readFileSync(file, "utf8").replace("<project ", '<project child.project.url.inherit.append.path="false" ');
  writeFileSync(file, text.replace("  <licenses>", (licenses) => `${fields}\n${licenses}`));
}

function npmComponent({ name, version, license }) {
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  return { type: "library", "bom-ref": purl, name, version, purl, ...(license && { licenses: [{ expression: license }] }) };
}

/** Returns the libraries that the Javadoc tool has copied. Its legal notices name their versions. */
function javadocLibraries(folder) {
  return [["jquery", "jquery.md"], ["jquery-ui", "jqueryUI.md"]]
    .filter(([, notice]) => existsSync(`${folder}/legal/${notice}`))
    .map(([name, notice]) => ({ name, version: / v([\d.]+)/.exec(readFileSync(`${folder}/legal/${notice}`, "utf8"))[1], license: "MIT" }));
}

function sbom(file, lock, manual) {
  const bom = readJson(file);
  const add = (parent, libraries) => {
    const components = libraries.map(npmComponent);
    bom.components.push(...components.filter((each) => !bom.components.some((known) => known.purl === each.purl)));
    const entry = bom.dependencies.find((each) => each.ref === parent["bom-ref"]);
    entry.dependsOn = [...(entry.dependsOn ?? []), ...components.map((each) => each["bom-ref"])];
  };
  const bundled = Object.entries(readJson(lock).packages).filter(([path, entry]) => path && !entry.dev);
  add(bom.components.find((each) => each.name === "actormesh-dashboard"),
    bundled.map(([path, entry]) => ({ ...entry, name: path.split("node_modules/").at(-1) })));
  add(bom.metadata.component, [...readJson(`${manual}/libraries.json`), ...javadocLibraries(`${manual}/api`)]);
  writeFileSync(file, JSON.stringify(bom, null, 2) + "\n");
}

const [command, ...args] = process.argv.slice(2);
({ central, pom, sbom })[command](...args);
