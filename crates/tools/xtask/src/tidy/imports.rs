//! The paths by which a Rust file names other parts of its crate, read from its tokens. Comments
//! and strings do not count; the bodies of macros do.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A path in a `use` declaration or in the code.
pub(super) struct Import {
    /// Its segments. A glob ends in `*`.
    pub(super) path: Vec<String>,
    /// The name that it gives: the last segment, or what follows `as`.
    pub(super) name: String,
    pub(super) line: usize,
}

/// Whether a module of this name holds unit tests.
pub(super) fn is_test_module(name: &str) -> bool {
    name == "tests" || name.ends_with("_tests")
}

/// All paths that begin with `crate`, `super` or `self` in the code of `module`, as paths from the
/// root of the crate. Modules of unit tests are left out.
pub(super) fn imports(code: TokenStream, module: &[String]) -> Vec<Import> {
    let tokens: Vec<TokenTree> = code.into_iter().collect();
    let mut found = Vec::new();
    let mut rest = &tokens[..];
    loop {
        rest = match rest {
            [] => return found,
            [keyword, name, TokenTree::Group(body), after @ ..] if is_word(keyword, "mod") => {
                let name = name.to_string();
                if !is_test_module(&name) {
                    found.extend(imports(body.stream(), &[module, &[name]].concat()));
                }
                after
            }
            _ if begins_own_path(rest) => {
                let mut written = Vec::new();
                let after = read_tree(rest, Vec::new(), &mut written);
                let absolute = |it: Import| Import { path: from_root(&it.path, module), ..it };
                found.extend(written.into_iter().map(absolute));
                after
            }
            [TokenTree::Group(group), after @ ..] => {
                found.extend(imports(group.stream(), module));
                after
            }
            [_, after @ ..] => after,
        };
    }
}

/// What the `use` declarations at the top level of a file name, as they write it.
pub(super) fn declared_uses(code: TokenStream) -> Vec<Import> {
    let tokens: Vec<TokenTree> = code.into_iter().collect();
    let mut found = Vec::new();
    for (place, _) in tokens.iter().enumerate().filter(|(_, token)| is_word(token, "use")) {
        read_tree(&tokens[place + 1..], Vec::new(), &mut found);
    }
    found
}

/// The path from the root of the crate that a path means in `module`.
pub(super) fn from_root(written: &[String], module: &[String]) -> Vec<String> {
    let mut path = module.to_vec();
    for segment in written {
        match segment.as_str() {
            "crate" => path.clear(),
            "super" => drop(path.pop()),
            "self" => {}
            _ => path.push(segment.clone()),
        }
    }
    path
}

fn begins_own_path(tokens: &[TokenTree]) -> bool {
    let [first, rest @ ..] = tokens else { return false };
    let leaves_module = is_word(first, "crate") || is_word(first, "super");
    match after_colons(rest) {
        Some(_) => leaves_module || is_word(first, "self"),
        None => leaves_module && rest.first().is_some_and(|next| is_word(next, "as")),
    }
}

/// Reads a path that continues `path`, or a tree of them such as `a::{b, c::{self, d as e}}`.
/// Returns the tokens after it.
fn read_tree<'a>(
    mut tokens: &'a [TokenTree],
    mut path: Vec<String>,
    found: &mut Vec<Import>,
) -> &'a [TokenTree] {
    let Some(line) = tokens.first().map(|first| first.span().start().line) else { return tokens };
    loop {
        match tokens {
            [TokenTree::Group(list), after @ ..] if list.delimiter() == Delimiter::Brace => {
                let list: Vec<TokenTree> = list.stream().into_iter().collect();
                for branch in list.split(|token| is_mark(token, ',')) {
                    read_tree(branch, path.clone(), found);
                }
                return after;
            }
            [segment, after @ ..]
                if matches!(segment, TokenTree::Ident(_)) || is_mark(segment, '*') =>
            {
                path.push(segment.to_string());
                tokens = after;
            }
            _ => break,
        }
        let Some(after) = after_colons(tokens) else { break };
        tokens = after;
    }
    let name = match tokens {
        [keyword, name, ..] if is_word(keyword, "as") => name.to_string(),
        _ => path.iter().rfind(|segment| *segment != "self").cloned().unwrap_or_default(),
    };
    found.push(Import { path, name, line });
    tokens
}

fn after_colons(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    match tokens {
        [first, second, after @ ..] if is_mark(first, ':') && is_mark(second, ':') => Some(after),
        _ => None,
    }
}

pub(super) fn is_word(token: &TokenTree, word: &str) -> bool {
    matches!(token, TokenTree::Ident(ident) if ident == word)
}

pub(super) fn is_mark(token: &TokenTree, mark: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == mark)
}
