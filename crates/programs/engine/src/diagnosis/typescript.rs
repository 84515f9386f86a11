//! Tells TypeScript from JavaScript that has a mistake.

use crate::optional::is_in_name;

/// They stand before a name in TypeScript, and never in JavaScript.
const BEFORE_NAME: [&str; 12] = [
    "interface",
    "type",
    "enum",
    "namespace",
    "declare",
    "abstract",
    "implements",
    "private",
    "public",
    "protected",
    "readonly",
    "satisfies",
];

/// JavaScript seldom has one of these as a value.
const TYPES: [&str; 7] = ["string", "number", "boolean", "any", "unknown", "void", "never"];

/// Whether a program declares a type somewhere. Its strings and comments must be masked.
pub(super) fn is_declared_in(code: &str) -> bool {
    code.lines().any(|line| {
        let tokens = tokens(line);
        match tokens.strip_prefix(&["export"]).unwrap_or(&tokens) {
            ["interface" | "enum", _, "{" | "<" | "extends", ..] => true,
            ["type", name, "=" | "<", ..] => name.starts_with(char::is_uppercase),
            _ => false,
        }
    })
}

/// Whether a line at which QuickJS has found a syntax error has something of TypeScript.
/// Its strings and comments must be masked.
pub(super) fn is_in(line: &str) -> bool {
    let tokens = tokens(line);
    let is_name = |token: &str| token.starts_with(|it: char| it.is_alphabetic() || it == '_');
    let is_type = |token: &str| TYPES.contains(&token) || token.starts_with(char::is_uppercase);
    let is_import = tokens.first().is_some_and(|first| matches!(*first, "import" | "export"));
    (0..tokens.len()).any(|start| match tokens[start..] {
        ["import", "type", "{", ..] | ["?", ":", ..] => true,
        [word, name, ..] if BEFORE_NAME.contains(&word) && is_name(name) => {
            !matches!(name, "in" | "of" | "as" | "instanceof")
        }
        ["let" | "const" | "var", _, ":", ..] => true,
        ["as", name, ..] => !is_import && (is_type(name) || matches!(name, "const" | "{")),
        [":" | "<", name, ..] if TYPES.contains(&name) => true,
        [":" | "<", name, "<" | ">" | "=" | "{" | "|", ..] => is_type(name),
        ["<", _, "extends", ..] => true,
        ["<", first, ",", second, ">", ..] => is_type(first) && is_type(second),
        [_, ":", name] | [_, ":", name, ";"] if start == 0 => is_type(name),
        ["function", _, "(", ..] => {
            tokens[start..].iter().take_while(|it| !matches!(**it, ")" | "{")).any(|it| *it == ":")
        }
        ["(", name, ":", ..] => is_name(name),
        [",", _, ":", name, ")", ..] => is_type(name),
        [")", ":", "{" | "[", ..] => !tokens.contains(&"?"),
        [before, "!", "." | ";" | ")" | "[" | ",", ..] => {
            is_name(before) || matches!(before, ")" | "]")
        }
        _ => false,
    })
}

/// Names, and each other character but spaces.
fn tokens(line: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = line.trim_start();
    while let Some(first) = rest.chars().next() {
        let name_bytes = rest.len() - rest.trim_start_matches(is_in_name).len();
        let (token, after) = rest.split_at(name_bytes.max(first.len_utf8()));
        tokens.push(token);
        rest = after.trim_start();
    }
    tokens
}
