//! A program's text, read just well enough to say what stands at a position.

use crate::optional::is_in_name;

/// How far the brackets around a position are looked for. It bounds the work for one error.
const REACH_BYTES: usize = 4_000;

/// Words after which a bracket begins no call, and a slash begins a regular expression.
const KEYWORDS: [&str; 15] = [
    "if", "while", "for", "switch", "catch", "function", "return", "await", "async", "yield",
    "typeof", "void", "of", "in", "case",
];

pub(super) struct Source {
    pub(super) text: String,
    /// The same with spaces for each byte in comments, strings and regular expressions.
    pub(super) code: String,
    line_starts: Vec<usize>,
}

impl Source {
    pub(super) fn new(program: &str) -> Self {
        let text = program.trim_start_matches('\u{feff}').to_owned();
        let later_starts = text.match_indices('\n').map(|(at, _)| at + 1);
        let line_starts = [0].into_iter().chain(later_starts).collect();
        Self { code: masked(&text), text, line_starts }
    }

    /// The line, from 1, that has this byte.
    pub(super) fn line_at(&self, offset: usize) -> u32 {
        self.line_starts.partition_point(|start| *start <= offset) as u32
    }

    /// The code of a line; empty if there is no such line.
    pub(super) fn line(&self, line: u32) -> &str {
        let rest = self.offset(line, 1).map_or("", |start| &self.code[start..]);
        rest.lines().next().unwrap_or_default()
    }

    /// QuickJS counts both from 1, and columns in bytes.
    pub(super) fn offset(&self, line: u32, column: usize) -> Option<usize> {
        let start = self.line_starts.get((line as usize).checked_sub(1)?)?;
        start.checked_add(column.checked_sub(1)?).filter(|at| self.code.is_char_boundary(*at))
    }

    /// What the calls at a position call, from the innermost outwards.
    ///
    /// QuickJS gives the last variable or call that it has passed, which may lie in an argument.
    /// So in `f(g(x))` the position of `x` stands for both `g` and `f`.
    pub(super) fn callees(&self, position: usize) -> Vec<String> {
        let rest = self.code[position..].trim_start_matches(['.', ' ']);
        let rest = rest.trim_start_matches(is_in_name);
        let start = self.code.len() - rest.len();
        let mut callees = Vec::new();
        let (mut depth, mut is_same_argument) = (0_usize, true);
        for (distance, character) in rest.char_indices().take(REACH_BYTES) {
            let at = start + distance;
            match character {
                '(' | '[' | '{' => depth += 1,
                ')' if depth == 0 || (depth == 1 && is_same_argument) => {
                    let Some(opening) = self.opening(at) else { break };
                    // The position is in a function, and this call has only been given that.
                    let before = self.code.get(opening..start).unwrap_or_default();
                    if !callees.is_empty() && (before.contains("=>") || before.contains("function"))
                    {
                        break;
                    }
                    callees.extend(self.expression_before(opening));
                    depth = 0;
                }
                ')' | ']' | '}' => depth = depth.saturating_sub(1),
                _ if depth > 0 => {}
                ';' => break,
                ',' | '=' => is_same_argument = false,
                _ if !callees.is_empty() && self.has_position(at) => break,
                _ => {}
            }
        }
        if callees.is_empty() && self.code[..position].trim_end().ends_with("new") {
            callees.extend(self.expression_before(start));
        }
        callees
    }

    /// Whether a variable or the call of a method begins here, which QuickJS would have named.
    fn has_position(&self, at: usize) -> bool {
        let (before, from) = self.code.split_at(at);
        let after = from.trim_start_matches(is_in_name);
        let name = &from[..from.len() - after.len()];
        if before.ends_with(is_in_name) || !name.starts_with(|it: char| !it.is_ascii_digit()) {
            return false;
        }
        match before.ends_with('.') {
            true => after.starts_with('('),
            false => {
                let is_key = after.trim_start().starts_with([':', ',', '}']);
                !is_key && !matches!(name, "true" | "false" | "null" | "function")
            }
        }
    }

    /// The bracket that the one at this byte closes.
    fn opening(&self, closing: usize) -> Option<usize> {
        let mut depth = 0_usize;
        for (at, byte) in self.code.bytes().enumerate().take(closing).rev().take(REACH_BYTES) {
            match byte {
                b')' | b']' | b'}' => depth += 1,
                b'(' | b'[' | b'{' if depth == 0 => return Some(at),
                b'(' | b'[' | b'{' => depth -= 1,
                _ => {}
            }
        }
        None
    }

    /// The chain of names that ends at this byte, such as `a.b(…).c` or `handlers[…]`.
    pub(super) fn expression_before(&self, end: usize) -> Option<String> {
        const LINKS_MAX: usize = 6;
        let mut chain = String::new();
        let mut rest = self.code[..end].trim_end();
        for _ in 0..LINKS_MAX {
            if rest.ends_with([')', ']']) {
                chain.insert_str(0, if rest.ends_with(')') { "(…)" } else { "[…]" });
                rest = &rest[..self.opening(rest.len() - 1)?];
                continue;
            }
            let before = rest.trim_end_matches(is_in_name);
            let name = &rest[before.len()..];
            let owner = before.trim_end().strip_suffix('.').filter(|it| !it.ends_with('.'));
            if owner.is_none() && KEYWORDS.contains(&name) {
                break;
            }
            chain.insert_str(0, name);
            let Some(owner) = owner else { break };
            chain.insert(0, '.');
            rest = owner.trim_end_matches('?').trim_end();
        }
        Some(chain).filter(|chain| chain.contains(is_in_name))
    }
}

/// Leaves the quotes and the ends of lines. The code inside of a template stays as well.
fn masked(text: &str) -> String {
    let mut code = String::with_capacity(text.len());
    // For each open brace, whether a template goes on after it.
    let mut braces: Vec<bool> = Vec::new();
    while let Some(first) = text[code.len()..].chars().next() {
        let rest = &text[code.len() + first.len_utf8()..];
        let resumes_template = first == '}' && braces.pop() == Some(true);
        let (hidden, ending) = match first {
            '/' if rest.starts_with('/') => (rest.find('\n').unwrap_or(rest.len()), ""),
            '/' if rest.starts_with('*') => (rest.find("*/").map_or(rest.len(), |at| at + 2), ""),
            '/' if expects_value(&code) => until(rest, &["/", "\n"]),
            '\'' => until(rest, &["'", "\n"]),
            '"' => until(rest, &["\"", "\n"]),
            _ if first == '`' || resumes_template => until(rest, &["`", "${"]),
            _ => (0, ""),
        };
        if first == '{' || ending == "${" {
            braces.push(ending == "${");
        }
        let is_comment = first == '/' && rest.starts_with(['/', '*']);
        code.push(if is_comment { ' ' } else { first });
        code.extend(rest[..hidden].bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }));
        code.push_str(if ending == "${" { " {" } else { ending });
    }
    code
}

/// How many bytes come before the first of these endings that is not escaped, and which it is.
fn until(text: &str, endings: &[&'static str]) -> (usize, &'static str) {
    let mut characters = text.char_indices();
    while let Some((at, character)) = characters.next() {
        if let Some(ending) = endings.iter().find(|ending| text[at..].starts_with(**ending)) {
            return (at, ending);
        }
        if character == '\\' {
            characters.next();
        }
    }
    (text.len(), "")
}

/// Whether a slash after this code begins a regular expression, and does not divide.
fn expects_value(code: &str) -> bool {
    let code = code.trim_end();
    let word = &code[code.trim_end_matches(is_in_name).len()..];
    KEYWORDS.contains(&word) || (word.is_empty() && !code.ends_with([')', ']']))
}
