//! `cargo xtask tidy`: rules for the repository that no compiler checks.

mod assertions;
mod crates;
mod features;
mod function_length;
mod html_lists;
mod imports;
mod layers;
mod methods;
mod protocols;
mod line_lengths_and_machine_paths;
mod named_files;
mod wording;

use crate::test_counts::TestCounts;
use crate::{build_fingerprint, paths, shell};
use anyhow::{Context, Result};
use serde_json::Value;
use std::fs;
use std::process::ExitCode;

/// A file of the repository.
pub(crate) struct RepoFile {
    /// Its path from the root, with `/`.
    path: String,
    /// Its text; binary files are left out.
    text: String,
}

impl RepoFile {
    fn ends_with_one_of(&self, endings: &[&str]) -> bool {
        endings.iter().any(|ending| self.path.ends_with(ending))
    }

    /// Whether it is in the folder of a release, whose files never change.
    fn is_recorded(&self) -> bool {
        let folder = self.path.strip_prefix("tests/release/").and_then(|rest| rest.split_once('/'));
        folder.is_some_and(|(commit, _)| commit.bytes().all(|byte| byte.is_ascii_hexdigit()))
    }
}

/// What the rules can look at.
struct Workspace {
    /// The recorded ones come last.
    sources: Vec<RepoFile>,
    metadata: Value,
}

impl Workspace {
    /// The files to which the rules on lengths and words apply.
    fn maintained(&self) -> &[RepoFile] {
        &self.sources[..self.sources.partition_point(|source| !source.is_recorded())]
    }
}

/// A rule: its name as a sentence, and a function that returns the violations.
type Rule = (&'static str, fn(&Workspace) -> Vec<String>);

const RULES: &[Rule] = &[
    ("a line has at most a hundred columns", |workspace| {
        line_lengths_and_machine_paths::long_lines(workspace.maintained())
    }),
    ("a function has at most seventy lines", |workspace| {
        function_length::too_long(workspace.maintained())
    }),
    ("the README has under nine hundred words", |workspace| {
        line_lengths_and_machine_paths::long_readme(&workspace.sources)
    }),
    ("words of the field are used", |workspace| wording::avoided_words(workspace.maintained())),
    ("nothing names a folder of one machine", |workspace| {
        line_lengths_and_machine_paths::machine_paths(&workspace.sources)
    }),
    ("lock files name no host but the public registry", |workspace| {
        line_lengths_and_machine_paths::foreign_hosts(&workspace.sources)
    }),
    ("dependencies between crates are those of architecture.md", |workspace| {
        crates::dependency_errors(&workspace.metadata, &workspace.sources)
    }),
    ("a crate includes no file of a crate on which it may not depend", |workspace| {
        crates::forbidden_file_reads(&workspace.sources)
    }),
    ("architecture.md names every crate and no other", |workspace| {
        crates::crate_list_errors(&workspace.sources)
    }),
    ("no crate but the protocols has over thirty thousand lines", |workspace| {
        crates::too_large(&workspace.sources)
    }),
    ("no document names a missing file", |workspace| {
        named_files::missing_files(workspace.maintained(), &workspace.sources)
    }),
    ("the links between documents lead somewhere", |workspace| {
        named_files::broken_links(workspace.maintained(), |path| paths::in_repo(path).exists())
    }),
    ("imports between folders run one way", |workspace| layers::violations(&workspace.sources)),
    ("only the folder that defines a type gives it methods", |workspace| {
        methods::outside_their_folders(&workspace.sources)
    }),
    ("a list in the page does not shift its siblings", |workspace| {
        html_lists::after_siblings(&workspace.sources)
    }),
    ("every protocol has the same files", |workspace| protocols::missing_files(&workspace.sources)),
    ("the page names no protocol", |workspace| protocols::named_in_page(&workspace.sources)),
    ("the program has the standard library wherever its tests have it", |workspace| {
        features::missing_std(&workspace.metadata)
    }),
    ("the tests check every debug assertion", |workspace| {
        assertions::never_checked(&workspace.sources)
    }),
    ("every dependency is explained", |workspace| {
        crates::unexplained_dependencies(&workspace.metadata, &workspace.sources)
    }),
];

/// The command `cargo xtask tidy`.
pub(crate) fn run() -> Result<ExitCode> {
    let count = check()?;
    println!("{}", count.summary());
    Ok(count.exit_code())
}

/// Checks all rules and prints the violations. Long files are listed too, and fail nothing.
pub(crate) fn check() -> Result<TestCounts> {
    let workspace = Workspace { sources: sources()?, metadata: metadata()? };
    let mut count = TestCounts::default();
    for (name, find) in RULES {
        let violations = find(&workspace);
        println!("{} {name}", if violations.is_empty() { "ok  " } else { "FAIL" });
        for violation in &violations {
            println!("       {violation}");
        }
        count.add(TestCounts::one(violations.is_empty()));
    }
    for file in line_lengths_and_machine_paths::long_files(workspace.maintained()) {
        println!("warn {file}: split it if it has two jobs");
    }
    Ok(count)
}

/// The output of `cargo metadata` for the workspace, without dependencies.
fn metadata() -> Result<Value> {
    let told = shell::stdout_of(shell::command("cargo").args([
        "metadata",
        "--no-deps",
        "--format-version=1",
    ]))?;
    serde_json::from_str(&told).context("cargo metadata is not JSON")
}

/// The path of every file from the root, with `/`.
pub(crate) fn file_paths() -> Result<Vec<String>> {
    let mut files = build_fingerprint::files_under(paths::root())?;
    for hidden in [".ci", ".cargo", ".github"] {
        if paths::in_repo(hidden).is_dir() {
            files.extend(build_fingerprint::files_under(&paths::in_repo(hidden))?);
        }
    }
    // `FAULTLINE_TOOLS` and `CARGO_TARGET_DIR` may name folders of the checkout.
    files.retain(|file| !file.starts_with(paths::tools()) && !file.starts_with(paths::target()));
    Ok(files.iter().map(|file| paths::relative_path(file).replace('\\', "/")).collect())
}

fn sources() -> Result<Vec<RepoFile>> {
    let mut sources = Vec::new();
    for path in file_paths()? {
        if let Ok(text) = String::from_utf8(fs::read(paths::in_repo(&path))?) {
            sources.push(RepoFile { path, text });
        }
    }
    sources.sort_by_key(RepoFile::is_recorded);
    Ok(sources)
}
