// Prints a program that names every public item of the library crates, with its type.
//
//   node public_paths.mjs FOLDER_WITH_RUSTDOC_JSON [EARLIER_PROGRAM…] > public_paths.rs
//
// Lines that the program of an earlier release has already are left out.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { RustSyntax, Unnameable, argumentsOf } from "./rust_syntax.mjs";

const NO_GENERICS = { params: [], where_predicates: [] };
/** Traits that programs rely on. Others are unstable, or follow from these. */
const TRAITS = new Set(["Clone", "Copy", "Debug", "Default", "Deref", "Display", "Eq", "Error",
  "From", "FromIterator", "Hash", "Iterator", "Ord", "PartialEq", "PartialOrd", "Send", "Serialize",
  "Deserialize", "Sync", "Add", "Sub", "AddAssign", "Mul", "Div", "Index", "Extend"]);
/** Programs reach these crates through `faultline_lab`, so only those paths are recorded. */
const BEHIND_FACADE = ["faultline_core", "faultline_ask", "faultline_teaching", "faultline_script"];

const [folder, ...earlierPrograms] = process.argv.slice(2);
// Programs get the macros of `derive` through `kernel`.
const files = readdirSync(folder)
  .filter((name) => /^faultline_\w+\.json$/.test(name) && name !== "faultline_derive.json").sort();
const crates = files.map((name) => JSON.parse(readFileSync(join(folder, name), "utf8")));
const publicPaths = new Map();
const lines = [];

const rootOf = (crate) => crate.index[crate.root];

/** The crate and the item that a `use` names, if it is in the same crate or behind the facade. */
function resolve(crate, id) {
  if (crate.index[id]?.crate_id === 0) return [crate, crate.index[id]];
  const { path, kind } = crate.paths[id] ?? {};
  if (!BEHIND_FACADE.includes(path?.[0])) return [crate, null];
  const home = crates.find((other) => rootOf(other).name === path[0]);
  if (!home) throw new Error(`${path[0]}.json is missing`);
  const isSame = (other) => other.kind === kind && other.path.join() === path.join();
  const item = home.index[Object.keys(home.paths).find((key) => isSame(home.paths[key]))];
  if (!item) throw new Error(`${path.join("::")} is public in the facade, but hidden in its crate`);
  return [home, item];
}

/** Every public path below a module, with its item unless another public crate defines it. */
function* walk(crate, module, prefix) {
  for (const child of module.inner.module.items.map((id) => crate.index[id])) {
    const { use } = child.inner;
    const [home, item] = use ? resolve(crate, use.id) : [crate, child];
    if (child.visibility !== "public" || item?.inner.impl) continue;
    if (use?.is_glob) {
      yield* walk(home, item, prefix);
      continue;
    }
    const path = `${prefix}::${use?.name ?? child.name}`;
    yield { crate: home, path, item };
    if (item?.inner.module) yield* walk(home, item, path);
  }
}

/** Adds a line, unless it mentions what programs cannot name. */
function emit(write) {
  try {
    lines.push(write().replaceAll("fn _", `fn f${lines.length}`));
  } catch (error) {
    if (!(error instanceof Unnameable)) throw error;
  }
}

/** A function with the same signature that calls this one. */
function call(syntax, callee, { sig, generics, header }, outer = NO_GENERICS) {
  emit(() => {
    const [params, where] = syntax.generics(outer, generics);
    const inputs = sig.inputs.map(([, type], place) => `a${place}: ${syntax.type(type)}`);
    const output = sig.output ? syntax.type(sig.output) : "()";
    const own = argumentsOf(generics, { lifetimes: false });
    const passed = `(${inputs.map((_, place) => `a${place}`)})${header.is_async ? ".await" : ""}`;
    const called = `${callee}${own && `::${own}`}${passed}`;
    const item = output.match(/^impl .*Iterator<Item = (.*?)>( \+ [\w:']+)*$/)?.[1];
    const body = item ? `for it in ${called} { let _: ${item} = it; }`
      : `let _${output.includes("impl ") ? "" : `: ${output}`} = ${called};`;
    const qualifier = `${header.is_const ? "const " : ""}${header.is_async ? "async " : ""}`;
    const kept = header.is_const ? `std::mem::forget(${called});` : body;
    const again = header.is_const ? ` fn g${params}(${inputs.join(", ")})${where} { ${body} }` : "";
    return `${qualifier}fn _${params}(${inputs.join(", ")})${where} {${again} ${kept} }`;
  });
}

function members(syntax, owner, ids, generics) {
  for (const { name, inner, visibility } of ids.map((id) => syntax.crate.index[id])) {
    if (visibility !== "public" && visibility !== "default") continue;
    const path = `${owner}::${name}`;
    if (inner.function) call(syntax, path, inner.function, generics);
    else {
      emit(() => {
        const [params, where] = syntax.generics(generics);
        const body = inner.assoc_const ? `let _: ${syntax.type(inner.assoc_const.type)} = ${path};`
          : `let _: Option<&${path}>;`;
        return `fn _${params}()${where} { ${body} }`;
      });
    }
  }
}

/** A pattern for the public fields, and statements that give each its type. */
function fields(syntax, kind, isOpen) {
  const { fields: named, has_stripped_fields: stripped } = kind.plain ?? kind.struct ?? {};
  const all = (named ?? kind.tuple ?? []).map((id) => syntax.crate.index[id]);
  const known = all.filter(Boolean);
  const pattern = known.map(({ name }, place) => `${name}: v${place}`);
  if (isOpen || stripped || known.length < all.length) pattern.push("..");
  const typed = known.map(({ inner }, place) => {
    try {
      return `let _: &${syntax.type(inner.struct_field)} = v${place};`;
    } catch (error) {
      if (error instanceof Unnameable) return "";
      throw error;
    }
  });
  return [`{ ${pattern.join(", ")} }`, typed.join(" ")];
}

/**
 * Whether a struct, an enum or a variant is `#[non_exhaustive]`.
 * @param {{ attrs: unknown[] }} item
 */
const mayGrow = (item) => item.attrs.includes("non_exhaustive");

/**
 * Takes a value apart. A pattern without `..` breaks with a new field or variant, as a program that
 * builds or matches the value does. Only what is `#[non_exhaustive]` may grow.
 */
function shape(syntax, path, item) {
  const { struct, enum: choice } = item.inner;
  const { generics } = struct ?? choice;
  const self = path + argumentsOf(generics);
  const inner = syntax.within(self);
  const arms = struct ? [[path, struct.kind, mayGrow(item)]]
    : choice.variants.map((id) => syntax.crate.index[id]).map((variant) =>
      [`${path}::${variant.name}`, variant.inner.variant.kind, mayGrow(variant)]);
  emit(() => {
    const [params, where] = inner.generics(generics);
    const written = arms.map(([name, kind, isOpen]) => {
      const [pattern, typed] = fields(inner, kind, isOpen);
      return `${name} ${pattern} => { ${typed} }`;
    });
    if ((choice && mayGrow(item)) || !arms.length) written.push("_ => {}");
    return `fn _${params}(it: &${self})${where} { match it { ${written.join(" ")} } }`;
  });
}

function type(syntax, path, item) {
  const { generics, impls } = item.inner.struct ?? item.inner.enum;
  const all = impls.map((id) => syntax.crate.index[id].inner.impl)
    .filter((it) => !it.blanket_impl && !it.is_negative);
  const nameOf = (it) => syntax.crate.paths[it.trait.id].path;
  shape(syntax, path, item);
  for (const it of all.filter((it) => !it.trait)) {
    emit(() => {
      const self = syntax.type(it.for);
      members(syntax.within(self), `<${self}>`, it.items, it.generics);
      return "";
    });
  }
  if (generics.params.length) return;
  const isKept = (it) => it.trait && it.for.resolved_path?.id === item.id
    && (TRAITS.has(nameOf(it).at(-1)) || nameOf(it)[0].startsWith("faultline_"))
    && (!it.generics.params.length || nameOf(it).at(-1) === "Deserialize");
  emit(() => {
    const bounds = all.filter(isKept).map((it) => (nameOf(it).at(-1) === "Deserialize"
      ? "serde::de::DeserializeOwned" : syntax.within(path).path(it.trait)));
    return `fn _() where ${path}: ${bounds.join(" + ").replaceAll("&str", "&'static str")} {}`;
  });
}

/** Calls each item of a trait, and implements it with only the items that have no default. */
function trait(syntax, path, { generics, items, bounds }) {
  const full = path + argumentsOf(generics);
  const self = { name: "This", kind: { type: { bounds: [] } } };
  const clause = { bound_predicate: { type: { generic: "This" }, bounds: [{ outlives: full }] } };
  const outer = {
    params: [...generics.params, self], where_predicates: [...generics.where_predicates, clause],
  };
  members(syntax.within("This"), `<This as ${full}>`, items, outer);
  // The types of a protocol refer back to it, so `foreign_echo` implements that trait.
  if (path === "faultline_kernel::Protocol") return;
  // Only its derive implements this one, whose items are hidden.
  if (path === "faultline_kernel::KnobSet") return;
  // A wrapper takes the associated types from another implementation.
  emit(() => {
    const required = items.map((id) => syntax.crate.index[id]).map(({ name, inner }) => {
      const { function: method, assoc_const: constant, assoc_type: associated } = inner;
      if (associated) return `type ${name} = <This as ${full}>::${name};`;
      if (constant) {
        return constant.value ? "" : `const ${name}: ${syntax.type(constant.type)} = panic!();`;
      }
      if (method.has_body) return "";
      const [params, where] = syntax.generics(method.generics);
      const inputs = method.sig.inputs.map(([it, type]) =>
        `${it === "self" ? it : "_"}: ${syntax.type(type)}`);
      const output = syntax.returns(method.sig.output);
      return `fn ${name}${params}(${inputs.join(", ")})${output}${where} { loop {} }`;
    });
    const [params, where] = syntax.within("This").generics(outer);
    const above = bounds.length ? `, Own<This>: ${syntax.bounds(bounds)}` : "";
    const head = `impl${params} ${full} for Own<This>${where}${above}`;
    return `fn _() { struct Own<T>(T); ${head} { ${required.join(" ")} } }`;
  });
}

/**
 * An alias stays the same type, with the same length if it is an array.
 * @param {RustSyntax} syntax
 * @param {string} path
 * @param {{ generics: { params: { kind: { type?: object } }[] }, type: object }} alias
 */
function typeAlias(syntax, path, { generics, type: meant }) {
  // An alias does not state the bounds that its type parameters need.
  if (generics.params.some((param) => param.kind.type)) return;
  emit(() => {
    const [params, where] = syntax.generics(generics);
    const written = path + argumentsOf(generics);
    const reference = syntax.type({ borrowed_ref: { type: meant } });
    return `fn _${params}(it: &${written})${where} { let _: ${reference} = it; }`;
  });
}

const publicCrates = crates.filter((crate) => !BEHIND_FACADE.includes(rootOf(crate).name));
const found = publicCrates.flatMap((crate) => [...walk(crate, rootOf(crate), rootOf(crate).name)]);
const defined = found.filter(({ crate, path, item }) => {
  const definition = item && crate.paths[item.id]?.path.join("::");
  if (!definition || publicPaths.has(definition)) return false;
  return publicPaths.set(definition, path);
});
lines.push(...found.map(({ path }) => `use ${path} as _;`));
for (const { crate, path, item } of defined) {
  const [syntax, { inner }] = [new RustSyntax(crate, publicPaths), item];
  const value = inner.constant ?? inner.static;
  if (inner.function) call(syntax, path, inner.function);
  else if (inner.struct || inner.enum) type(syntax, path, item);
  else if (inner.trait) trait(syntax, path, inner.trait);
  else if (inner.type_alias) typeAlias(syntax, path, inner.type_alias);
  else if (value) emit(() => `fn _() { let _: &${syntax.type(value.type)} = &${path}; }`);
}
const aliases =
  publicCrates.map((crate) => rootOf(crate).name.replace(/^faultline_(\w+)$/, "use $& as $1;"));
const PRELUDE = /std::\w+::(Clone|Copy|Default|Eq|Option|Ord|Partial\w+|Send|String|Sync|Vec)\b/g;
const program = lines.filter(Boolean).join("\n").replaceAll(/faultline_(\w+::)/g, "$1")
  .replaceAll(PRELUDE, "$1");
/** @param {string} line */
const unnumbered = (line) => line.replaceAll(/fn f\d+/g, "fn _");
const earlierLines = earlierPrograms.flatMap((file) => readFileSync(file, "utf8").split("\n"));
const known = new Set(earlierLines.map(unnumbered));
const added = program.split("\n").filter((line) => !known.has(unnumbered(line))).join("\n");
console.log("// Generated by tests/release/recorder/public_paths.mjs.");
console.log(`${aliases.join("\n")}\n${added}\nfn main() {}`);
