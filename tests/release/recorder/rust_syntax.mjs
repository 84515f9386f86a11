// Writes the types, bounds and generics of rustdoc's JSON as Rust, with public paths.

/** Where programs find what the standard library and serde define in private modules. */
const FOREIGN_PATHS = [
  [/^(core|alloc)::/, "std::"],
  [/^serde_core::/, "serde::"],
  [/^std::(ops|iter|hash|str|marker|cmp|fmt|error)::(\w+::)+(?!Error$)/, "std::$1::"],
  [/^std::collections::btree::\w+::/, "std::collections::"],
  [/^std::collections::(vec_deque|binary_heap)::/, "std::collections::"],
  [/^std::io::error::/, "std::io::"],
  [/^std::net::\w+::/, "std::net::"],
  [/^std::num::nonzero::/, "std::num::"],
  [/^serde_json::(value|map|error)::/, "serde_json::"],
];

/** Thrown for what mentions an item that programs cannot name. */
export class Unnameable extends Error {}

const list = (parts) => (parts.length ? `<${parts.join(", ")}>` : "");

export class RustSyntax {
  /** `publicPaths` has the public path of each of our items by the path of its definition. */
  constructor(crate, publicPaths, self = "Self") {
    Object.assign(this, { crate, publicPaths, self });
  }

  /** The same inside an `impl` for this type. */
  within(self) {
    return new RustSyntax(this.crate, this.publicPaths, self);
  }

  name(id) {
    const defined = this.crate.paths[id]?.path.join("::");
    if (defined && !defined.startsWith("faultline_")) {
      return FOREIGN_PATHS.reduce((path, [from, to]) => path.replace(from, to), defined);
    }
    if (!this.publicPaths.has(defined)) throw new Unnameable(defined);
    return this.publicPaths.get(defined);
  }

  path({ id, args }) {
    return this.name(id) + this.args(args);
  }

  args(args) {
    if (args?.parenthesized) {
      const { inputs, output } = args.parenthesized;
      return `(${inputs.map((it) => this.type(it)).join(", ")})${this.returns(output)}`;
    }
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const argument = (it) => it.lifetime ?? it.const?.expr ?? this.type(it.type);
    const constraint = ({ name, binding: { equality, constraint } }) =>
      (equality ? `${name} = ${this.type(equality.type)}` : `${name}: ${this.bounds(constraint)}`);
    return list([...given.map(argument), ...constraints.map(constraint)]);
  }

  returns(type) {
    return type ? ` -> ${this.type(type)}` : "";
  }

  type(type) {
    const [[kind, it]] = Object.entries(type);
    switch (kind) {
      case "resolved_path": return this.path(it);
      case "generic": return it === "Self" ? this.self : it;
      case "primitive": return it === "never" ? "!" : it;
      case "tuple": return `(${it.map((part) => `${this.type(part)},`).join(" ")})`;
      case "slice": return `[${this.type(it)}]`;
      case "array": return `[${this.type(it.type)}; ${it.len}]`;
      case "impl_trait": return `impl ${this.bounds(it)}`;
      case "borrowed_ref": {
        const inner = this.type(it.type);
        const start = `&${it.lifetime ? `${it.lifetime} ` : ""}${it.is_mutable ? "mut " : ""}`;
        return start + (/^(dyn|impl) .*\+/.test(inner) ? `(${inner})` : inner);
      }
      case "dyn_trait": {
        const traits = it.traits.map((one) => this.binder(one) + this.path(one.trait));
        return `dyn ${[...traits, ...(it.lifetime ? [it.lifetime] : [])].join(" + ")}`;
      }
      case "function_pointer": {
        const inputs = it.sig.inputs.map(([, input]) => this.type(input));
        return `${this.binder(it)}fn(${inputs.join(", ")})${this.returns(it.sig.output)}`;
      }
      case "qualified_path": {
        const owner = this.type(it.self_type);
        const name = it.name + this.args(it.args);
        const qualified = it.trait?.path ? `<${owner} as ${this.path(it.trait)}>` : owner;
        return `${qualified}::${name}`;
      }
      default: throw new Error(`a type of the kind ${kind}`);
    }
  }

  binder({ generic_params: params }) {
    return params?.length ? `for${list(params.map((param) => param.name))} ` : "";
  }

  bounds(bounds) {
    const bound = ({ trait_bound: it, outlives }) => outlives
      ?? `${it.modifier === "maybe" ? "?" : ""}${this.binder(it)}${this.path(it.trait)}`;
    return bounds.filter((it) => !it.use).map(bound).join(" + ");
  }

  /** The parameters and the `where` clause of several lists of generics together. */
  generics(...all) {
    const params = all.flatMap((it) => it.params).filter((it) => !it.kind.type?.is_synthetic);
    params.sort((a, b) => Boolean(b.kind.lifetime) - Boolean(a.kind.lifetime));
    const declared = params.map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.type ? this.bounds(kind.type.bounds) : kind.lifetime.outlives.join(" + ");
      return bounds ? `${name}: ${bounds}` : name;
    });
    const predicates = all.flatMap((it) => it.where_predicates).map((it) => it.bound_predicate);
    const clauses = predicates.filter(Boolean).map((it) =>
      `${this.binder(it)}${this.type(it.type)}: ${this.bounds(it.bounds)}`);
    return [list(declared), clauses.length ? ` where ${clauses.join(", ")}` : ""];
  }
}

/** The arguments that pass the parameters on, such as `<'a, P>`. */
export function argumentsOf({ params }, { lifetimes = true } = {}) {
  const isPassed = ({ kind }) => !kind.type?.is_synthetic && (lifetimes || !kind.lifetime);
  return list(params.filter(isPassed).map((param) => param.name));
}
