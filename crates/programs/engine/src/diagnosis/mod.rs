//! Adds to QuickJS's errors what a student needs: the name, the line, and the next step.
//!
//! It reads the program's text outside of the module, so it takes no fuel and no memory there.

mod source;
mod typescript;

use crate::optional::{self, is_in_name, mentions};
use faultline_foreign::host::Effect;
use source::Source;
use std::cell::OnceCell;
use std::rc::Rc;

const BUNDLE: &str = "`npx esbuild FILE --bundle --platform=node --external:faultline \
                      --outfile=program.js`";
const AS_PROCESS: &str = "`faultline test` can run the program as a real process.";

/// Modules of Node that cannot work in a simulation.
const OUTSIDE_MODULES: [&str; 12] = [
    "child_process",
    "cluster",
    "dgram",
    "dns",
    "http",
    "http2",
    "https",
    "inspector",
    "net",
    "tls",
    "vm",
    "worker_threads",
];

/// Global objects of which the library has only a part.
const PARTIAL_GLOBALS: [&str; 5] = ["Buffer", "console", "crypto", "performance", "process"];

/// Global names of Node that are missing.
const MISSING_GLOBALS: [&str; 10] = [
    "fetch",
    "Intl",
    "URL",
    "URLSearchParams",
    "WebAssembly",
    "MessageChannel",
    "ReadableStream",
    "WritableStream",
    "TransformStream",
    "TextDecoderStream",
];
const PARTIAL: &str = "The simulator has only a part of Node's library.";

/// Functions that exist, and often have another call as their last argument.
const KNOWN_FUNCTIONS: [&str; 14] = [
    "console.log",
    "console.warn",
    "console.error",
    "JSON.parse",
    "JSON.stringify",
    "Number",
    "String",
    "parseInt",
    "require",
    "setInterval",
    "setTimeout",
    "node.reply",
    "node.send",
    "process.stdout.write",
];

/// The names under which Maelstrom's demos load their library, and get ours.
const OWN_NODE: [&str; 2] = ["./node", "./node.js"];

/// Explains the errors of one program.
pub(crate) struct Diagnosis {
    program: Rc<str>,
    /// Read at the first error.
    source: OnceCell<Source>,
}

impl Diagnosis {
    pub(crate) fn new(program: &Rc<str>) -> Self {
        Self { program: Rc::clone(program), source: OnceCell::new() }
    }

    /// Completes the failure of a call, and the errors that the program has caught and logged.
    pub(crate) fn explain(&self, effects: &mut [Effect]) {
        for effect in effects {
            match effect {
                Effect::Log { text, .. } => {
                    if let Some(call) = self.failed_call(text) {
                        *text = format!("{} (line {}){}", call.text, call.line, call.rest);
                    }
                }
                Effect::Fail { reason, line } => self.explain_failure(reason, line),
                _ => {}
            }
        }
    }

    fn source(&self) -> &Source {
        self.source.get_or_init(|| Source::new(&self.program))
    }

    fn explain_failure(&self, reason: &mut String, line: &mut Option<u32>) {
        let source = self.source();
        let advice = if let Some(call) = self.failed_call(reason) {
            (*reason, *line) = (call.text + &call.rest, Some(call.line));
            call.callees.iter().find_map(|callee| advice_on_member(source, callee))
        } else if let Some(module) = quoted_after(reason, "Error: There is no module ") {
            *line = line.or_else(|| line_of_module(source, module));
            Some(advice_on_module(module))
        } else if reason.starts_with("SyntaxError: Could not find export ") {
            explain_export(source, reason, line)
        } else {
            advice_on_line(source, reason, source.line(line.unwrap_or(0)))
        };
        if let Some(advice) = advice {
            *reason = format!("{}. {advice}", reason.trim_end_matches('.'));
        }
    }

    /// Reads "TypeError: not a function (at LINE:COLUMN)", as `library/inspect.js` writes it.
    fn failed_call(&self, text: &str) -> Option<FailedCall> {
        let (before, rest) = text.split_once("TypeError: not a ")?;
        let (kind, rest) = rest.split_once(" (at ")?;
        let (position, rest) = rest.split_once(')')?;
        let (line, column) = position.split_once(':')?;
        let (line, source) = (line.parse().ok()?, self.source());
        let offset = source.offset(line, column.parse().ok()?);
        let offset = offset.filter(|_| matches!(kind, "function" | "constructor"));
        let mut callees = offset.map(|offset| source.callees(offset)).unwrap_or_default();
        callees.retain(|callee| !KNOWN_FUNCTIONS.contains(&callee.as_str()));
        let text = match callees.is_empty() {
            true => format!("{before}TypeError: not a {kind}"),
            false => format!("{before}TypeError: {} is not a {kind}", callees.join(" or ")),
        };
        Some(FailedCall { text, rest: rest.to_owned(), line, callees })
    }
}

/// A call of something that is no function.
struct FailedCall {
    /// The error with the name, and what stood before it.
    text: String,
    /// What stood after it.
    rest: String,
    line: u32,
    /// One of these is meant.
    callees: Vec<String>,
}

/// What stands in single quotes after this text.
fn quoted_after<'a>(text: &'a str, before: &str) -> Option<&'a str> {
    Some(text.split_once(before)?.1.strip_prefix('\'')?.split_once('\'')?.0)
}

/// Where the program has a string that ends with this name, outside of its comments.
fn offset_of_module(source: &Source, module: &str) -> Option<usize> {
    let mut ends = source.text.match_indices(module).map(|(at, _)| (at, at + module.len()));
    let is_whole = |(at, end): &(usize, usize)| {
        source.text[..*at].ends_with(['\'', '"', '`', '/'])
            && source.code.get(*end..).is_some_and(|it| it.starts_with(['\'', '"', '`']))
    };
    Some(ends.find(is_whole)?.0)
}

fn line_of_module(source: &Source, module: &str) -> Option<u32> {
    Some(source.line_at(offset_of_module(source, module)?))
}

fn advice_on_module(module: &str) -> String {
    let (name, all) = (module.trim_start_matches("node:"), optional::modules().join(", "));
    if OUTSIDE_MODULES.contains(&name) {
        format!("A simulated node has no network, processes or threads. {AS_PROCESS}")
    } else if module.starts_with("jsr:") || module.contains("://") {
        format!("The simulator imitates Node, and downloads nothing. {AS_PROCESS}")
    } else {
        format!(
            "A program is one file: {BUNDLE} makes one of your files and packages. \
             The simulator has the modules faultline, {all}."
        )
    }
}

/// An `import` has asked for a name that its module lacks.
fn explain_export(source: &Source, reason: &mut String, line: &mut Option<u32>) -> Option<String> {
    let name = quoted_after(reason, " export ")?.to_owned();
    let module = quoted_after(reason, " in module ")?;
    // QuickJS leaves out the "./".
    let own = OWN_NODE.into_iter().find(|own| own.strip_prefix("./") == Some(module));
    let module = own.unwrap_or(module).to_owned();
    *line = line.or_else(|| line_of_module(source, &module));
    *reason = format!("SyntaxError: The module '{module}' has no export '{name}'");
    match own {
        Some(own) => Some(own_node_advice(own)),
        None => (module != "faultline").then(|| format!("{PARTIAL} {AS_PROCESS}")),
    }
}

/// For an expression such as `crypto.pbkdf2` that was not what the program took it for.
fn advice_on_member(source: &Source, expression: &str) -> Option<String> {
    let object = expression.split(|it| !is_in_name(it)).next()?;
    match own_node(source) {
        Some((module, statement)) if mentions(statement, object) => Some(own_node_advice(module)),
        _ => is_of_node(source, object).then(|| format!("{PARTIAL} {AS_PROCESS}")),
    }
}

/// Whether a variable is one of Node's objects, and not the program's own with such a name.
fn is_of_node(source: &Source, name: &str) -> bool {
    let is_loaded = |module: &str| offset_of_module(source, module).is_some();
    PARTIAL_GLOBALS.contains(&name)
        || (optional::modules().contains(&name)
            && (is_loaded(name) || is_loaded(&format!("node:{name}"))))
}

/// For the errors that their text and the code of their line explain.
fn advice_on_line(source: &Source, reason: &str, line: &str) -> Option<String> {
    let is_unreadable = reason.starts_with("SyntaxError: ") && !reason.contains("JSON");
    if is_unreadable && (typescript::is_in(line) || typescript::is_declared_in(&source.code)) {
        return Some(format!(
            "This looks like TypeScript, which must be compiled to JavaScript first: run {BUNDLE}, \
             and use program.js."
        ));
    }
    if let Some(name) = reason.strip_prefix("ReferenceError: ") {
        return match name.strip_suffix(" is not defined")? {
            "Deno" | "Bun" => Some(format!("The simulator imitates Node. {AS_PROCESS}")),
            name => MISSING_GLOBALS.contains(&name).then(|| format!("{PARTIAL} {AS_PROCESS}")),
        };
    }
    if let Some(key) = quoted_after(reason, "TypeError: cannot read property ") {
        let dot = line.find(&format!(".{key}"))?;
        let missing = Source::new(line).expression_before(dot).filter(|it| !it.contains('('))?;
        let is_ours = missing.contains('.') && !missing.starts_with("process.env");
        let advice = advice_on_member(source, &missing).filter(|_| is_ours)?;
        return Some(format!("{missing} is missing. {advice}"));
    }
    if reason.starts_with("TypeError: parent class") {
        return advice_on_member(source, line.split_once("extends ")?.1.trim_start());
    }
    if reason.starts_with("The program reads no messages") {
        if source.code.contains("import.meta") {
            return Some(
                "`import.meta` is empty here, so start the program without testing it.".to_owned(),
            );
        }
        return own_node(source).map(|(module, _)| own_node_advice(module));
    }
    let reads_clock = ["Date", "performance", "hrtime"].iter().any(|it| mentions(line, it));
    (reason.starts_with("The program computed too long") && reads_clock).then(|| {
        "The clock stands still during an event, so wait with setTimeout, not in a loop.".to_owned()
    })
}

/// The name under which the program loads `./node`, and the code before that in its statement.
fn own_node(source: &Source) -> Option<(&'static str, &str)> {
    OWN_NODE.into_iter().find_map(|module| {
        let before = source.code.get(..offset_of_module(source, module)?)?;
        let keywords = ["const ", "let ", "var ", "import ", ";"];
        let start = keywords.iter().filter_map(|keyword| before.rfind(keyword)).max();
        Some((module, &before[start.unwrap_or(0)..]))
    })
}

fn own_node_advice(module: &str) -> String {
    format!(
        "Here '{module}' is Faultline's library, with the functions of Maelstrom's node.js, and \
         not your own file. Paste your file into the program, or make one file with {BUNDLE}."
    )
}
