//! The rule that only the folder which defines a type gives it methods.
//!
//! A method needs no import, so one that another folder adds is a dependency that nobody sees.
//! The rule knows a type by its name and its crate: two types of one name count as one.

use super::RepoFile;
use super::imports::{is_mark, is_word};
use super::layers::{layered_folders, top_module};
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use std::collections::BTreeMap;

/// Where the rule applies.
const FOLDERS: [&str; 2] = ["crates/", "web/"];
const DEFINING_KEYWORDS: [&str; 4] = ["struct", "enum", "union", "trait"];

/// What a file says about types.
#[derive(Default)]
struct Items {
    defined: Vec<String>,
    /// The type and the line of each inherent `impl`.
    impls: Vec<(String, usize)>,
}

/// Each inherent `impl` that is neither in the folder of its type nor below it.
pub(super) fn outside_their_folders(sources: &[RepoFile]) -> Vec<String> {
    let roots: Vec<&str> =
        sources.iter().filter_map(|source| source.path.strip_suffix("Cargo.toml")).collect();
    let layered = layered_folders(sources);
    let mut definitions: BTreeMap<(&str, String), Vec<&str>> = BTreeMap::new();
    let mut impls = Vec::new();
    for source in sources.iter().filter(|source| source.path.ends_with(".rs")) {
        let path = source.path.as_str();
        if !FOLDERS.iter().any(|folder| path.starts_with(folder)) {
            continue;
        }
        let around = roots.iter().copied().filter(|root| path.starts_with(root));
        // The rule on the length of functions reports a file that is not Rust.
        let (Some(root), Ok(code)) = (around.max_by_key(|root| root.len()), source.text.parse())
        else {
            continue;
        };
        let mut items = Items::default();
        items.read(code);
        for name in items.defined {
            definitions.entry((root, name)).or_default().push(path);
        }
        impls.extend(items.impls.into_iter().map(|(name, line)| (root, name, path, line)));
    }
    let mut violations = Vec::new();
    for (root, name, path, line) in impls {
        let homes = definitions.get(&(root, name.clone())).map_or(&[][..], Vec::as_slice);
        if !homes.iter().any(|home| may_add_methods(path, home, &layered)) {
            let home = homes.first().unwrap_or(&"a file that the rule cannot find");
            violations.push(format!("{path}:{line}: adds methods to `{name}`, a type of {home}"));
        }
    }
    violations
}

/// Whether the file `path` may give methods to a type that the file `home` defines.
fn may_add_methods(path: &str, home: &str, layered: &[&str]) -> bool {
    let (folder, home_file) = home.split_at(home.rfind('/').map_or(0, |slash| slash + 1));
    let Some(below) = path.strip_prefix(folder) else { return false };
    let is_other_folder = below.contains('/') && top_module(below) != top_module(home_file);
    !(is_other_folder && layered.contains(&folder))
}

impl Items {
    fn read(&mut self, code: TokenStream) {
        let tokens: Vec<TokenTree> = code.into_iter().collect();
        for (index, token) in tokens.iter().enumerate() {
            let (before, after) = (tokens[..index].last(), &tokens[index + 1..]);
            if let TokenTree::Group(group) = token {
                self.read(group.stream());
            } else if is_word(token, "impl") && before.is_none_or(may_precede_item) {
                let line = token.span().start().line;
                self.impls.extend(inherent_type(after).map(|name| (name, line)));
            } else if let Some(TokenTree::Ident(name)) = after.first()
                && defines_type(token, after)
            {
                self.defined.push(name.to_string());
            }
        }
    }
}

/// An alias counts only if it has type arguments, which make a type of their own out of a generic
/// one.
fn defines_type(keyword: &TokenTree, after: &[TokenTree]) -> bool {
    let mut alias = after.iter().take_while(|token| !is_mark(token, ';'));
    DEFINING_KEYWORDS.iter().any(|word| is_word(keyword, word))
        || (is_word(keyword, "type")
            && after.get(1).is_some_and(|token| is_mark(token, '='))
            && alias.any(|token| is_mark(token, '<')))
}

/// Whether a token ends an item or an attribute. After any other, `impl` begins a type.
fn may_precede_item(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(_)) || is_mark(token, ';')
}

/// The name of the type in what follows `impl`; `None` for a trait's `impl`, and for the variable
/// of a macro.
fn inherent_type(tokens: &[TokenTree]) -> Option<String> {
    let is_body = |token: &TokenTree| match token {
        TokenTree::Group(group) => group.delimiter() == Delimiter::Brace,
        _ => false,
    };
    let header = &tokens[..tokens.iter().position(is_body)?];
    let (mut name, mut depth) = (None, 0);
    for (index, token) in header.iter().enumerate() {
        let follows = |mark| header[..index].last().is_some_and(|before| is_mark(before, mark));
        match token {
            _ if is_mark(token, '<') => depth += 1,
            _ if is_mark(token, '>') && !follows('-') => depth -= 1,
            _ if depth > 0 => {}
            _ if is_word(token, "where") => break,
            _ if is_word(token, "for") || is_mark(token, '$') || is_mark(token, '#') => {
                return None;
            }
            TokenTree::Ident(word) => name = Some(word.to_string()),
            _ => {}
        }
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;

    const CRATE: &str = "crates/group/c/";
    const LAYERS: &str = "## Layers\n```\ncrates/group/c/src/\n  low/\n  top/\n```";

    /// The violations of a crate with a type in a folder, one in `src/`, and these further files.
    fn with_files(files: &[(&str, &str)]) -> Vec<String> {
        let own = [
            ("Cargo.toml", ""),
            ("src/low/run.rs", "pub struct Run<T>(T);"),
            ("src/error.rs", "pub enum Error {}"),
        ];
        let file = |&(path, text): &(&str, &str)| RepoFile {
            path: [CRATE, path].concat(),
            text: text.into(),
        };
        outside_their_folders(&own.iter().chain(files).map(file).collect::<Vec<_>>())
    }

    #[test]
    fn methods_in_another_folder_are_named_with_their_line() {
        assert_eq!(
            with_files(&[("src/top/a.rs", "use crate::Run;\nimpl Run<u8> {}")]),
            ["crates/group/c/src/top/a.rs:2: adds methods to `Run`, a type of \
              crates/group/c/src/low/run.rs"]
        );
    }

    #[test]
    fn such_methods_are_found_however_they_are_written() {
        for code in [
            "impl crate::low::Run<u8> {}",
            "#[cfg(test)] impl<T: Fn() -> Vec<u8>> Run<T> {}",
            "impl<T> Run<T> where T: for<'a> From<&'a str> {}",
            "mod tests { fn f() {} impl Run<u8> {} }",
            "use crate::Run as Other; impl Other<u8> {}",
            "type Other = crate::Error; impl Other {}",
        ] {
            assert_eq!(with_files(&[("src/top/a.rs", code)]).len(), 1, "{code}");
        }
        assert_eq!(with_files(&[("src/lower.rs", "impl Run<u8> {}")]).len(), 1);
    }

    #[test]
    fn the_own_folder_traits_and_opaque_types_are_free() {
        for path in ["src/low/mod.rs", "src/low/inner/a.rs"] {
            assert_eq!(with_files(&[(path, "impl Run<u8> {}")]), [""; 0], "{path}");
        }
        for code in [
            "impl<T> Default for Run<T> {}",
            "fn f(a: impl Run, b: &(impl Run)) -> impl Run {}",
            "macro_rules! m { ($name:ident) => { impl $name {} }; }",
            "type Bytes = Run<u8>; impl Bytes {}",
        ] {
            assert_eq!(with_files(&[("src/top/a.rs", code)]), [""; 0], "{code}");
        }
    }

    #[test]
    fn a_type_in_the_root_belongs_to_the_whole_crate_unless_that_has_layers() {
        let methods = |path| (path, "impl Error {}");
        assert_eq!(with_files(&[methods("src/top/a.rs")]), [""; 0]);
        assert_eq!(with_files(&[("README.md", LAYERS), methods("src/top/a.rs")]).len(), 1);
        assert_eq!(with_files(&[("README.md", LAYERS), methods("src/error/a.rs")]), [""; 0]);
    }

    #[test]
    fn a_type_of_another_crate_with_the_same_name_does_not_count() {
        let inner = [("src/top/own/Cargo.toml", ""), ("src/top/own/lib.rs", "impl Error {}")];
        assert_eq!(with_files(&inner).len(), 1);
    }
}
