//! Follows `docs/writing-a-protocol.md` and `docs/pictures.md` in a copy of the smallest protocol.
//!
//! A block of code names its file behind its language. A `diff` changes that file, a block that is
//! marked `new` is the whole file, and any other block is an excerpt, which must be in it.

use crate::new_protocol::{PlannedFile, rename_example};
use crate::paths;
use anyhow::{Context, Result, ensure};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::path::Path;

/// The guides, from the root of the repository.
const GUIDES: [&str; 2] = ["docs/writing-a-protocol.md", "docs/pictures.md"];

/// Applies every block of the guides to the files of the protocol `id`, which is in `folder`.
pub(crate) fn follow_all(id: &str, folder: &Path, files: &mut Vec<PlannedFile>) -> Result<()> {
    for path in GUIDES {
        let guide = std::fs::read_to_string(paths::in_repo(path))?;
        // A view is added to the smallest protocol itself, and not to its copy `ping`.
        let guide = guide.replace("echo-picture-", "ping-picture-").replace("Echo>", "Ping>");
        follow(&guide, id, folder, files).with_context(|| path)?;
    }
    Ok(())
}

fn follow(guide: &str, id: &str, folder: &Path, files: &mut Vec<PlannedFile>) -> Result<()> {
    for (info, code) in blocks(guide) {
        let code = rename_example(&code, id)?;
        match info.split(' ').collect::<Vec<_>>()[..] {
            [_, name, "new"] => files.push((folder.join(name), code)),
            [language, name] => {
                let file = files.iter_mut().find(|(path, _)| *path == folder.join(name));
                let (_, text) = file.with_context(|| format!("there is no {name}"))?;
                let (before, after) = match language {
                    "diff" => (side(&code, '-'), side(&code, '+')),
                    _ => (code.clone(), code),
                };
                let count = text.matches(&before).count();
                ensure!(count == 1, "{name} has this {count} times, not once:\n{before}");
                *text = text.replace(&before, &after);
            }
            _ => ensure!(info == "sh", "a block `{info}` names no file:\n{code}"),
        }
    }
    Ok(())
}

/// What follows the opening fence of each block, and its code.
fn blocks(guide: &str) -> Vec<(String, String)> {
    let (mut blocks, mut open) = (Vec::new(), None);
    for event in Parser::new(guide) {
        match (event, &mut open) {
            (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), _) => {
                open = Some((info.to_string(), String::new()));
            }
            (Event::Text(text), Some((_, code))) => code.push_str(&text),
            (Event::End(TagEnd::CodeBlock), _) => blocks.extend(open.take()),
            _ => {}
        }
    }
    blocks
}

/// The lines of a diff that are unchanged or have this sign.
fn side(diff: &str, sign: char) -> String {
    diff.split_inclusive('\n').filter_map(|line| line.strip_prefix([' ', sign])).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::new_protocol;

    fn followed(guide: &str) -> Result<Vec<String>> {
        let mut files = vec![("p/a.rs".into(), "struct Trial;\nfn one() {}\n".to_owned())];
        follow(guide, "trial", "p".as_ref(), &mut files)?;
        Ok(files.into_iter().map(|(_, text)| text).collect())
    }

    #[test]
    fn a_diff_changes_its_file_and_an_excerpt_must_be_in_it() {
        let guide = "```diff a.rs\n struct Ping;\n-fn one() {}\n+fn two() {}\n```\n\
                     ```rust a.rs\nfn two() {}\n```\n```toml b.toml new\nid = \"ping\"\n```\n";
        let wanted = ["struct Trial;\nfn two() {}\n", "id = \"trial\"\n"];
        assert_eq!(followed(guide).expect("it fits"), wanted);
        for stale in ["rust a.rs\nfn two() {}", "diff a.rs\n-fn two() {}", "rust b.rs", "rust"] {
            assert!(followed(&format!("```{stale}\n```\n")).is_err(), "{stale}");
        }
    }

    #[test]
    fn the_guides_fit_the_smallest_protocol() {
        let mut files = new_protocol::plan_files(paths::root(), "trial_copy").expect("a good name");
        let folder = paths::in_repo("crates/protocols/src/trial_copy");
        follow_all("trial_copy", &folder, &mut files).expect("every block fits");
    }
}
