//! Plays each script once, draws its steps, and reports its faults wherever it occurs.

use super::PICTURES;
use super::block::{Block, Origin};
use super::own_files::Files;
use super::pages::Page;
use crate::option_values::cores;
use crate::out::{ExitStatus, print_to_stderr, shorten_lines};
use crate::parallel;
use crate::progress::Count;
use base64::prelude::{BASE64_STANDARD, Engine};
use faultline_lab::drawing::{Medium, steps_as_json};
use faultline_languages::{Pack, shipped};
use faultline_scenario::diagram::{self, Diagram, TextError};
use faultline_scenario::words::{self, Language};
use faultline_scenario::{Error, Scenario, script};
use faultline_script::RemarkKind;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

const COMPRESSION_LEVEL: u8 = 7;

thread_local! {
    /// Threads cannot share a language.
    static PACKS: RefCell<BTreeMap<&'static str, Translation>> = RefCell::default();
}

/// `None` is English.
type Translation = Option<&'static dyn Language>;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Goal {
    Check,
    Draw,
}

/// A fault or a warning.
struct Finding {
    /// Counted from the first line of the script that is not empty, which is 0.
    line: usize,
    status: ExitStatus,
    text: String,
}

/// Prints all findings. Returns the worst status, and the files with the pictures.
pub(super) fn play(pages: &[Page], goal: Goal) -> (ExitStatus, Files) {
    let blocks = pages.iter().flat_map(|page| &page.blocks);
    let drawn = blocks.clone().filter(|block| goal == Goal::Draw && block.origin == Origin::Page);
    let drawn: BTreeSet<String> = drawn.map(Block::key).collect();
    let blocks: BTreeMap<String, &Block> = blocks.map(|block| (block.key(), block)).collect();
    let (mut findings, mut files) = (BTreeMap::new(), Files::new());
    let count = Count::new(blocks.len() as u64, "scripts");
    let work = |(key, block): (String, &Block)| {
        let (mut found, scenario) = check(block.script.trim_start());
        let mut file = None;
        if let Some(scenario) = scenario.filter(|_| drawn.contains(&key)) {
            match draw(&scenario, pack(block.language)) {
                Ok(drawn) => file = Some(drawn),
                Err(error) => {
                    let (status, text) = (ExitStatus::BadInput, error.to_string());
                    found.push(Finding { line: 0, status, text });
                }
            }
        }
        ControlFlow::Continue((key, found, file))
    };
    parallel::in_order(blocks.into_iter(), cores(), work, |(key, found, file)| {
        files.extend(file.map(|file| (format!("{PICTURES}{key}.js"), file)));
        findings.insert(key, found);
        count.add_one();
    });
    drop(count);
    for page in pages {
        for block in &page.blocks {
            findings[&block.key()].iter().for_each(|finding| report(page, block, finding));
        }
    }
    let statuses = findings.values().flatten().map(|finding| finding.status);
    let statuses =
        statuses.chain(pages.iter().any(Page::has_error).then_some(ExitStatus::BadInput));
    (statuses.max_by_key(|status| *status as u8).unwrap_or(ExitStatus::Success), files)
}

/// The findings of a script or a diagram, and its scenario if it has no fault.
fn check(text: &str) -> (Vec<Finding>, Option<Scenario>) {
    if script::is_diagram(text) {
        return check_diagram(text);
    }
    let played = script::play(text);
    let findings = played.remarks.iter().filter_map(|remark| {
        let (status, kind) = match remark.kind {
            RemarkKind::Holds => return None,
            RemarkKind::Warning => (ExitStatus::Success, "warning"),
            RemarkKind::Fails => (ExitStatus::Broken, "a check fails"),
            RemarkKind::Error => (ExitStatus::BadInput, "error"),
        };
        let text = format!("{kind}: {}", remark.text);
        Some(Finding { line: remark.line.saturating_sub(1), status, text })
    });
    (findings.collect(), if played.is_met() { played.scenario } else { None })
}

fn check_diagram(text: &str) -> (Vec<Finding>, Option<Scenario>) {
    let finding =
        |line: usize, status, text| Finding { line: line.saturating_sub(1), status, text };
    match Diagram::read(text) {
        Ok(read) => {
            let warning = |text| finding(1, ExitStatus::Success, format!("warning: {text}"));
            (read.remarks().into_iter().map(warning).collect(), diagram::scenario(text).ok())
        }
        Err(TextError { line, reason, .. }) => {
            let text = format!("error: {reason}");
            (vec![finding(line.unwrap_or(1), ExitStatus::BadInput, text)], None)
        }
    }
}

fn pack(language: &'static str) -> Translation {
    let read = || Some(Box::leak(Box::new(Pack::read(shipped(language)?)?)) as &dyn Language);
    PACKS.with_borrow_mut(|packs| *packs.entry(language).or_insert_with(read))
}

/// The file that `packages/npm/src/stored-steps.js` loads. It is compressed because plain servers
/// do not compress, and it is a script because a page on disk can load nothing else.
fn draw(scenario: &Scenario, translation: Translation) -> Result<Vec<u8>, Error> {
    words::set_language(translation);
    let json = steps_as_json(scenario, Medium::PaperAndScreens);
    words::set_language(None);
    let packed = miniz_oxide::deflate::compress_to_vec_zlib(json?.as_bytes(), COMPRESSION_LEVEL);
    let packed = BASE64_STANDARD.encode(packed);
    Ok(["document.currentScript.dataset.steps=\"", &packed, "\";\n"].concat().into())
}

/// The line is quoted, because its author looks for it in the source and not in the built page.
fn report(page: &Page, block: &Block, finding: &Finding) {
    let index = block.script.lines().take_while(|it| it.trim().is_empty()).count() + finding.line;
    let quoted = block.script.lines().nth(index).unwrap_or_default().trim();
    let line = block.line + if block.origin == Origin::Scenario { 0 } else { index };
    let (path, text) = (page.path.display(), &finding.text);
    print_to_stderr(&shorten_lines(&format!("{path}:{line}: {text}\n    {quoted}")));
}
