//! Chooses the files of `library/optional/` that a program gets: those whose names it mentions.
//!
//! A program cannot use `Buffer` or `.once` without writing that word. So one that needs nothing
//! of a file pays no fuel, memory or time for it, however much of Node the library comes to have.

/// A file of `library/optional/`.
struct Part {
    file: &'static str,
    source: &'static str,
    /// The modules of Node that it adds.
    modules: &'static [&'static str],
    /// The other names that it adds, with spaces between them. One that is also an everyday word
    /// has the dot or the object before it.
    names: &'static str,
}

macro_rules! part {
    ($file:literal, $modules:expr, $names:literal) => {
        Part {
            file: $file,
            source: include_str!(concat!("../library/optional/", $file)),
            modules: &$modules,
            names: $names,
        }
    };
}

/// Each after those that it imports.
static PARTS: [Part; 18] = [
    part!("emitter.js", [], ""),
    part!("abort.js", [], "AbortController AbortSignal EventTarget CustomEvent Event"),
    part!("abortable.js", [], ""),
    part!("stream.js", [], ""),
    part!(
        "stdio.js",
        ["readline/promises"],
        ".once .off addListener prependListener prependOnceListener removeListener \
         removeAllListeners listenerCount setMaxListeners .listeners .emit .question .prompt \
         setPrompt .close .pause .pipe .destroy .promises 'readable' \"readable\" Interface \
         stdin.read stdin.ref stdin.unref stdout.on stderr.on stdout.end stderr.end .cork \
         setDefaultEncoding"
    ),
    part!("events.js", ["events"], ""),
    part!("transform.js", ["stream", "stream/promises"], ""),
    part!("encodings.js", [], ""),
    part!("buffer.js", ["buffer"], "Buffer"),
    part!("text.js", ["string_decoder"], "TextEncoder TextDecoder"),
    part!("random-bytes.js", [], "randomBytes randomFill randomFillSync getRandomValues webcrypto"),
    part!("hashes.js", [], "createHash"),
    part!(
        "time.js",
        ["perf_hooks"],
        "hrtime uptime hasRef .close timers/promises .promises AbortController AbortSignal"
    ),
    part!(
        "util.js",
        [],
        "promisify callbackify inherits isDeepStrictEqual debuglog deprecate formatWithOptions"
    ),
    part!("assert.js", ["assert", "assert/strict"], ""),
    part!(
        "console.js",
        ["console"],
        "Console console.time console.count console.group console.groupCollapsed console.clear"
    ),
    part!("files.js", ["fs", "fs/promises"], ""),
    part!("system.js", ["module", "os", "path", "tty"], "__dirname __filename cwd"),
];

/// The modules of Node that every program has.
const BASIC_MODULES: [&str; 6] =
    ["crypto", "process", "readline", "timers", "timers/promises", "util"];

/// All modules of Node that a program can load, sorted.
pub(crate) fn modules() -> Vec<&'static str> {
    let optional = PARTS.iter().flat_map(|part| part.modules.iter().copied());
    let all: std::collections::BTreeSet<_> = optional.chain(BASIC_MODULES).collect();
    all.into_iter().collect()
}

/// What a program needs beyond the library that all programs get.
pub(crate) struct Needs {
    /// The program without the lines that are comments.
    code: String,
    parts: Vec<&'static Part>,
    has_import: bool,
}

impl Needs {
    pub(crate) fn of(program: &str) -> Self {
        let lines = program.split_inclusive(['\n', '\r']);
        let code: String = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
        let mut parts: Vec<&Part> = Vec::new();
        for part in PARTS.iter().rev() {
            let import = format!("\"./{}\"", part.file);
            if part.modules.iter().any(|module| names_module(&code, module))
                || part.names.split_whitespace().any(|name| mentions(&code, name))
                || parts.iter().any(|later| later.source.contains(&import))
            {
                parts.insert(0, part);
            }
        }
        Self { has_import: mentions(&code, "import"), code, parts }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.parts.is_empty() && !self.has_import
    }

    /// The name and the source of each file, in the order in which to evaluate them.
    pub(crate) fn parts(&self) -> impl Iterator<Item = (String, &'static str)> {
        self.parts.iter().map(|part| (format!("library/optional/{}", part.file), part.source))
    }

    /// Whether an `import` of the program may ask for this module.
    pub(crate) fn may_import(&self, module: &str) -> bool {
        self.has_import && self.code.contains(module.trim_start_matches("node:"))
    }
}

/// Whether a character can be a part of a name in JavaScript.
pub(crate) fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | '$')
}

/// Whether the text has this name, and not only as a part of a longer one.
pub(crate) fn mentions(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let begins = name.starts_with('.') || !text[..at].ends_with(is_in_name);
        begins && !text[at + name.len()..].starts_with(is_in_name)
    })
}

/// Whether the text has the name of a module in quotes, with or without `node:`.
fn names_module(text: &str, module: &str) -> bool {
    const QUOTES: [char; 3] = ['\'', '"', '`'];
    text.match_indices(module).any(|(at, _)| {
        text[..at].trim_end_matches("node:").ends_with(QUOTES)
            && text[at + module.len()..].starts_with(QUOTES)
    })
}
