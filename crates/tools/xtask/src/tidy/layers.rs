//! The rule that imports between the folders of a crate run one way.
//!
//! The orders stand in the section “Layers” of each README. The rule sees paths, not types,
//! so it relies on `methods.rs`: no later folder can add a method to an earlier type.

use super::RepoFile;
use super::imports::{Import, declared_uses, from_root, imports, is_test_module};

const README: &str = "README.md";
const HEADING: &str = "## Layers";
/// The files that declare the modules of a folder. They stand above all its layers.
const ROOT_FILES: [&str; 3] = ["lib.rs", "main.rs", "mod.rs"];

/// A folder whose parts are in an order.
struct LayeredFolder<'a> {
    /// Its path from the root of the repository, with a `/` at the end.
    path: &'a str,
    /// The lowest layer comes first.
    layers: Vec<Layer<'a>>,
}

/// A line of an order.
struct Layer<'a> {
    modules: Vec<&'a str>,
    /// Whether its modules are one part, and so may import each other.
    is_joined: bool,
}

/// Imports that point the wrong way, modules in no layer, and layers that do not exist.
pub(super) fn violations(sources: &[RepoFile]) -> Vec<String> {
    let documents = sources.iter().filter(|source| source.path.ends_with(README));
    let folders: Vec<_> = documents.flat_map(|document| read_orders(&document.text)).collect();
    if folders.is_empty() {
        return vec![format!("no {README} has an order of folders under “{HEADING}”")];
    }
    folders.iter().flat_map(|folder| folder.violations(sources)).collect()
}

/// The folders whose parts a README puts in an order, each with a `/` at the end.
pub(super) fn layered_folders(sources: &[RepoFile]) -> Vec<&str> {
    let documents = sources.iter().filter(|source| source.path.ends_with(README));
    documents.flat_map(|document| read_orders(&document.text)).map(|folder| folder.path).collect()
}

/// Reads the first fenced block of the section. A line that is not indented names a folder. Each
/// line below it is a layer: it begins with its modules, `name/` or `name.rs`. A `+` between them
/// joins them.
fn read_orders(document: &str) -> Vec<LayeredFolder<'_>> {
    let section = document.lines().skip_while(|line| *line != HEADING).skip(1);
    let section = section.take_while(|line| !line.starts_with("## "));
    let block = section.skip_while(|line| !line.starts_with("```")).skip(1);
    let mut folders: Vec<LayeredFolder<'_>> = Vec::new();
    for line in block.take_while(|line| *line != "```").filter(|line| !line.is_empty()) {
        let is_joined = line.split_whitespace().nth(1) == Some("+");
        let words = line.split_whitespace().filter(|word| *word != "+");
        let names = words.map_while(|word| word.strip_suffix('/').or(word.strip_suffix(".rs")));
        match folders.last_mut() {
            Some(folder) if line.starts_with(' ') => {
                folder.layers.push(Layer { modules: names.collect(), is_joined });
            }
            _ => folders.push(LayeredFolder { path: line.trim_end(), layers: Vec::new() }),
        }
    }
    folders
}

impl LayeredFolder<'_> {
    fn violations(&self, sources: &[RepoFile]) -> Vec<String> {
        let files: Vec<(&str, &RepoFile)> = sources
            .iter()
            .filter_map(|source| Some((source.path.strip_prefix(self.path)?, source)))
            .collect();
        let has_module = |name: &str| files.iter().any(|(path, _)| top_module(path) == name);
        let missing =
            self.layers.iter().flat_map(|layer| &layer.modules).filter(|name| !has_module(name));
        let mut violations: Vec<String> = missing
            .map(|name| format!("{README} names {}{name}, which is not there", self.path))
            .collect();
        // A program of its own is another crate.
        let is_program = |name: &str| {
            name == "bin" || files.iter().any(|(path, _)| *path == format!("{name}/main.rs"))
        };
        let roots = files.iter().filter(|(path, _)| ROOT_FILES.contains(path));
        let root_uses: Vec<Import> =
            roots.filter_map(|(_, root)| root.text.parse().ok()).flat_map(declared_uses).collect();
        for (path, file) in &files {
            let own = top_module(path);
            if ROOT_FILES.contains(path) || is_program(own) {
                continue;
            }
            match self.layer_of(own) {
                Some(_) => violations.extend(self.wrong_imports(path, file, &root_uses)),
                None => violations.push(format!("{} is in no layer", file.path)),
            }
        }
        violations
    }

    fn wrong_imports(&self, path: &str, file: &RepoFile, root_uses: &[Import]) -> Vec<String> {
        // The rule on the length of functions reports a file that is not Rust.
        let (Some(stem), Ok(code)) = (path.strip_suffix(".rs"), file.text.parse()) else {
            return Vec::new();
        };
        let below = stem.split('/').filter(|name| *name != "mod").map(str::to_owned);
        let module: Vec<String> = self.module().into_iter().chain(below).collect();
        if module.iter().any(|name| is_test_module(name)) {
            return Vec::new();
        }
        let own = top_module(path);
        let complaint = |import: Import| {
            let target = match self.origin(&import.path, root_uses) {
                Origin::OtherCrate => return None,
                Origin::Module(name) if self.may_import(own, &name) => return None,
                Origin::Module(name) => name,
                Origin::Above => "what is above all layers".to_owned(),
            };
            let (line, written) = (import.line, import.path.join("::"));
            Some(format!("{}:{line}: {own} may not import {target} (crate::{written})", file.path))
        };
        imports(code, &module).into_iter().filter_map(complaint).collect()
    }

    /// Where that comes from which a path from the root of the crate names.
    fn origin(&self, path: &[String], root_uses: &[Import]) -> Origin {
        let Some([name, ..]) = path.strip_prefix(&self.module()[..]) else { return Origin::Above };
        if self.layer_of(name).is_some() {
            return Origin::Module(name.clone());
        }
        // The root may pass on a name from one of the layers, or from another crate.
        let Some(passed) = root_uses.iter().find(|it| it.name == *name && name != "*") else {
            return Origin::Above;
        };
        let is_own = |first: &String| {
            ["crate", "self", "super"].contains(&first.as_str())
                || self.layer_of(first).is_some()
                || root_uses.iter().any(|it| it.name == *first && it.path.len() > 1)
        };
        match passed.path.first().is_some_and(is_own) {
            true => self.origin(&from_root(&passed.path, &self.module()), &[]),
            false => Origin::OtherCrate,
        }
    }

    fn may_import(&self, own: &str, other: &str) -> bool {
        let [own_layer, other_layer] = [own, other].map(|module| self.layer_of(module));
        let is_joined = own_layer.is_some_and(|layer| self.layers[layer].is_joined);
        own == other || other_layer < own_layer || (other_layer == own_layer && is_joined)
    }

    fn layer_of(&self, module: &str) -> Option<usize> {
        self.layers.iter().position(|layer| layer.modules.contains(&module))
    }

    /// The path of the folder as a module of its crate.
    fn module(&self) -> Vec<String> {
        let below_src = self.path.split_terminator('/').skip_while(|name| *name != "src").skip(1);
        below_src.map(str::to_owned).collect()
    }
}

/// Where an imported name is defined.
enum Origin {
    /// In this module of a layer.
    Module(String),
    /// In the root of the folder, or beside the folder.
    Above,
    OtherCrate,
}

/// The module of the layered folder to which a file in it belongs.
pub(super) fn top_module(path: &str) -> &str {
    let first = path.split('/').next().unwrap_or(path);
    first.strip_suffix(".rs").unwrap_or(first)
}

#[cfg(test)]
mod tests {
    use super::*;

    const ORDER: &str = "## Layers\n\n```\nc/src/\n  low/  words\n  left/ right.rs\n  top/\n```\n";
    const ROOT: &str = "pub use low::Small; pub use top::{self as summit, a::{Big, b as c}};
        pub use other_crate::Time; pub use top::more::*; pub type Own = u8;";

    fn file(path: &str, text: &str) -> RepoFile {
        RepoFile { path: path.into(), text: text.into() }
    }

    /// The violations of a sound crate with this further file.
    fn with_file(path: &str, text: &str) -> Vec<String> {
        let mut sources = vec![file(README, ORDER), file("c/src/lib.rs", ROOT)];
        let modules = ["low/mod.rs", "left/mod.rs", "right.rs", "top/mod.rs"];
        sources.extend(modules.map(|module| file(&format!("c/src/{module}"), "")));
        sources.push(file(&format!("c/src/{path}"), text));
        violations(&sources)
    }

    #[test]
    fn an_import_of_a_later_folder_is_named_with_its_line() {
        assert_eq!(
            with_file("left/a.rs", "use crate::{\n    low::A,\n    top::B,\n};"),
            ["c/src/left/a.rs:3: left may not import top (crate::top::B)"]
        );
    }

    #[test]
    fn a_wrong_import_is_found_however_it_is_written() {
        for code in [
            "use crate::top;",
            "pub use crate::top::*;",
            "use crate::{low::{self, A}, {top::{b::C as D}}};",
            "use {std::fmt, crate::top::B};",
            "use super::super::top::B;",
            "use self::super::super::{top::B};",
            "mod inner { use super::super::super::top::B; }",
            "fn f(b: Vec<crate::top::B>) {}",
            "fn f() { crate::top::g::<u8>(); }",
            "fn f() { html! { <p class={crate::top::class()} /> } }",
            "fn f() { html! { <crate::top::Page /> } }",
            "macro_rules! m { () => { $crate::top::g() }; }",
            // Beside it, in the same layer.
            "use crate::right::R;",
            // Through the root.
            "use crate::{Small, Big};",
            "use crate::c;",
            "use crate::summit::B;",
            "use crate::FromTheGlob;",
            "use crate::Own;",
            "use crate::*;",
            "use crate as root;",
            "use super::super as root;",
        ] {
            assert_eq!(with_file("left/a.rs", code).len(), 1, "{code}");
        }
        assert_eq!(with_file("left/a/mod.rs", "use super::super::top;").len(), 1);
        assert_eq!(with_file("right/a.rs", "use crate::left::L;").len(), 1);
    }

    #[test]
    fn earlier_folders_other_crates_and_unit_tests_are_free() {
        for code in [
            "use crate::{Small, Time, low::top, left::B}; use super::{*, top};",
            "mod inner { use super::super::top; }",
            "pub(crate) fn f(self) -> u8 { self as u8 } pub(super) struct S;",
            "/// See [`crate::top`].\nconst S: &str = \"crate::top\"; // crate::top",
            "mod tests { use crate::top; }",
        ] {
            assert_eq!(with_file("left/a.rs", code), [""; 0], "{code}");
        }
        for path in ["low/tests.rs", "low/a/link_tests.rs", "bin/b.rs", "program/main.rs"] {
            assert_eq!(with_file(path, "use crate::top;"), [""; 0], "{path}");
        }
    }

    #[test]
    fn joined_modules_may_import_each_other_and_no_later_one() {
        let sources = [
            file(README, "## Layers\n```\nc/src/\n  one/ + two/  words\n  top.rs\n```"),
            file("c/src/one/mod.rs", "use crate::two::T;"),
            file("c/src/two/mod.rs", "use crate::one::O;\nuse crate::top;"),
            file("c/src/top.rs", "use crate::{one, two};"),
        ];
        assert_eq!(
            violations(&sources),
            ["c/src/two/mod.rs:2: two may not import top (crate::top)"]
        );
    }

    #[test]
    fn the_order_names_every_module_and_no_other() {
        assert_eq!(with_file("loose.rs", ""), ["c/src/loose.rs is in no layer"]);
        assert_eq!(with_file("new/mod.rs", ""), ["c/src/new/mod.rs is in no layer"]);
        let sources = [file(README, "## Layers\n```\nc/src/\n  gone/\n```")];
        assert_eq!(violations(&sources), ["README.md names c/src/gone, which is not there"]);
        let sources = [file(README, "## Layers\n\n## Next\n```\nc/src/\n```")];
        assert!(violations(&sources)[0].contains("no README.md has an order"));
    }

    #[test]
    fn a_folder_below_the_root_knows_nothing_beside_it() {
        let sources = [
            file(README, "## Layers\n```\nc/src/shared/\n  low.rs\n  top.rs\n```"),
            file("c/src/shared/low.rs", "use super::top;"),
            file("c/src/shared/top.rs", "use crate::shared::low;\nuse crate::raft::Log;"),
        ];
        assert_eq!(
            violations(&sources),
            [
                "c/src/shared/low.rs:1: low may not import top (crate::shared::top)",
                "c/src/shared/top.rs:2: top may not import what is above all layers \
                 (crate::raft::Log)",
            ]
        );
    }
}
