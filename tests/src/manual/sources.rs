//! Constants as they stand in the source. Most limits are private, and the page is not linked here.

use super::pages::{in_repo, paths_in, read};

/// The text of all Rust files of a crate. The page includes its options.
pub(super) fn source_of(name: &str) -> String {
    match name {
        "web" => text_under("web/src") + &read("crates/embedding/wasm/src/view_options.rs"),
        "cli" => text_under("crates/cli/src"),
        _ => paths_in("crates").iter().map(|it| text_under(&format!("{it}/{name}/src"))).collect(),
    }
}

fn text_under(path: &str) -> String {
    match in_repo(path).is_dir() {
        true => paths_in(path).iter().map(|inner| text_under(inner)).collect(),
        false if path.ends_with(".rs") => read(path),
        false => String::new(),
    }
}

/// The expressions of all constants with this name.
pub(super) fn constants<'a>(source: &'a str, name: &str) -> Vec<&'a str> {
    let expression = |rest: &'a str| Some(rest.split_once('=')?.1.split_once(";\n")?.0.trim());
    source.split(&format!("const {name}:")).skip(1).filter_map(expression).collect()
}

/// The strings in the one constant with this name.
pub(super) fn strings<'a>(source: &'a str, name: &str) -> Vec<&'a str> {
    let [expression] = constants(source, name)[..] else { panic!("{name} is not there once") };
    expression.split('"').skip(1).step_by(2).collect()
}

/// The value of an expression such as `10_000`, `1 << 20` or `Time(5)`.
pub(super) fn number(expression: &str) -> Option<u64> {
    let inner = expression.split_once('(').map_or(expression, |(_, it)| it.trim_end_matches(')'));
    let (number, shift) = inner.split_once(" << ").unwrap_or((inner, "0"));
    number.replace('_', "").parse::<u64>().ok()?.checked_shl(shift.parse().ok()?)
}
