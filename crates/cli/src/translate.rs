//! `faultline translate`.

use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::po_files::{self, Translation};
use crate::{language, scenario_source};
use faultline_languages::po::Entry;
use faultline_languages::progress::merge;
use faultline_languages::{compile, english, story, tag};
use lexopt::{Arg, Parser, ValueExt};
use std::collections::BTreeMap;
use std::path::Path;

const HELP: &str = "\
faultline translate update FOLDER [--to TAG]   write or renew the PO files of a language
faultline translate status FOLDER              list what is missing or out of date
faultline translate install FOLDER SITE        add the language to a site, or to a single HTML file
faultline translate update FILE.po --story SCENARIO [--to TAG]
faultline translate status FILE.po --story SCENARIO
faultline translate apply FILE.po --story SCENARIO
                                               print the translated story as a scenario file

Poedit, Weblate and other translators' tools open PO files. update keeps every translation, and
marks it for review if its English text has changed. Until then, the English text is shown.

  --to TAG            the language of new files, such as fr or pt-BR
  --story SCENARIO    translate your own story instead of Faultline
  --part NAME         only the file NAME.po, such as page or stories-raft; it can be repeated
  --summary           status prints only the number of texts in each file

Exit code: 0 success; 1 status has found something missing, out of date or wrong; 2 bad input.
";

#[derive(Default)]
struct Options {
    values: Vec<String>,
    tag: Option<String>,
    story: Option<String>,
    parts: Vec<String>,
    is_summary: bool,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let mut options = Options::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("to") => options.tag = Some(tag::from_locale(&text(parser)?)),
            Arg::Long("story") => options.story = Some(text(parser)?),
            Arg::Long("part") => options.parts.push(text(parser)?.replace(".po", "")),
            Arg::Long("summary") => options.is_summary = true,
            Arg::Value(value) => options.values.push(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let values: Vec<&str> = options.values.iter().map(String::as_str).collect();
    match (&values[..], &options.story) {
        (["update", path], _) => update(Path::new(path), &options, out)?,
        (["status", path], _) => return status(Path::new(path), &options, out),
        (["install", folder, site], None) => {
            let translation = Translation::read(folder.as_ref())?;
            let done = language::install(&translation, site.as_ref(), &mut out.files)?;
            out.line(&done)?;
        }
        (["apply", file], Some(name)) => {
            let entries = Translation::read(file.as_ref())?.entries;
            let scenario = scenario_source::scenario(name)?;
            let (texts, _) = merge(&story::texts(&scenario), &entries);
            let count = texts.iter().filter(|entry| entry.is_translated()).count();
            if count == 0 {
                return Err(po_files::flaw(file.as_ref(), "it translates no text of this story"));
            }
            let translated = story::translate(&scenario, &[&texts[..], &entries].concat())?;
            print_to_stderr(&format!("{count} of {} texts are translated", texts.len()));
            out.line(&crate::link::to_pretty_json(&translated))?;
        }
        _ => {
            let what = "update FOLDER, status FOLDER, install FOLDER SITE or apply FILE --story";
            return Err(CliError::missing(what, "translate"));
        }
    }
    Ok(ExitStatus::Success)
}

/// Today's texts with their translations, by the names of their files, and the translations whose
/// texts are gone.
type Merged = (BTreeMap<String, Vec<Entry>>, Vec<Entry>);

fn merged(known: &[Entry], options: &Options) -> Result<Merged, CliError> {
    let english = match &options.story {
        Some(name) => story::texts(&scenario_source::scenario(name)?),
        None => english::all(),
    };
    let (entries, mut gone) = merge(&english, known);
    gone.iter_mut().for_each(|entry| entry.part.clear());
    let mut parts: BTreeMap<String, Vec<Entry>> = BTreeMap::new();
    for mut entry in entries {
        parts.entry(std::mem::take(&mut entry.part)).or_default().push(entry);
    }
    if let Some(name) = options.parts.iter().find(|name| !parts.contains_key(*name)) {
        let names: Vec<&str> = parts.keys().map(String::as_str).collect();
        let names = faultline_scenario::nearest_first(name, &names);
        return Err(CliError::bad_input(format!("there is no part “{name}”; there are {names}")));
    }
    Ok((parts, gone))
}

impl Options {
    fn wants(&self, part: &str) -> bool {
        self.parts.is_empty() || self.parts.iter().any(|name| name == part)
    }
}

fn update(path: &Path, options: &Options, out: &mut Out) -> Result<(), CliError> {
    if options.story.is_none() && path.extension().is_some_and(|it| it == "po") {
        return Err(po_files::flaw(path, "a single file needs --story; otherwise name a folder"));
    }
    if let Some(story) = &options.story {
        out.files.protect_argument(story);
        out.files.check(path)?;
    }
    let known = Translation::read_or_begin(path, options.tag.as_deref())?;
    known.check_language()?;
    let (mut parts, gone) = merged(&known.entries, options)?;
    if options.story.is_some() {
        // The file is all that the author has, so it keeps what is no longer used.
        let entries: Vec<Entry> = parts.into_values().flatten().chain(gone).collect();
        known.write(path, &entries, &out.files)?;
        return out.line(&format!("{} has {} texts.", path.display(), entries.len()));
    }
    // A part gets empty entries only if it is asked for or has some already.
    for (name, entries) in &mut parts {
        let is_open = |it: &Entry| it.part == *name && it.translation.is_empty();
        let is_wanted = options.wants(name) || known.entries.iter().any(is_open);
        let is_begun = |it: &Entry| !it.translation.is_empty() || !it.comments.is_empty();
        entries.retain(|entry| is_wanted || is_begun(entry));
    }
    parts.insert("unused".to_owned(), gone);
    let count = po_files::write_folder(path, &known, &parts, &out.files)?;
    out.line(&format!("{} has {count} PO files for {}.", path.display(), known.tag))
}

fn status(path: &Path, options: &Options, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (parts, _) = merged(&Translation::read(path)?.entries, options)?;
    let (mut table, mut is_whole) = (String::new(), true);
    for (name, entries) in parts.iter().filter(|(name, _)| options.wants(name)) {
        let file = if name.is_empty() { path.display().to_string() } else { format!("{name}.po") };
        let mut counts = [0; 3];
        for entry in entries {
            let (kind, what) = match compile::translation(entry) {
                _ if entry.translation.is_empty() => (0, "missing".to_owned()),
                _ if entry.is_fuzzy => (1, "out of date".to_owned()),
                Err(cause) => (2, format!("wrong: {cause}")),
                Ok(_) => continue,
            };
            counts[kind] += 1;
            if !options.is_summary {
                out.line(&format!("{file}: {}: {what}", entry.context))?;
            }
        }
        let ([missing, stale, wrong], all) = (counts, entries.len());
        let done = all - missing - stale - wrong;
        is_whole &= done == all;
        table += &format!(
            "{file}: {done} of {all} translated, {missing} missing, {stale} out of date, \
             {wrong} wrong\n"
        );
    }
    if let Some(name) = &options.story {
        let entries: Vec<Entry> = parts.into_values().flatten().collect();
        if let Err(cause) = story::translate(&scenario_source::scenario(name)?, &entries) {
            out.line(&format!("{}: wrong: {cause}", path.display()))?;
            is_whole = false;
        }
    }
    out.write(&table)?;
    Ok(if is_whole { ExitStatus::Success } else { ExitStatus::Broken })
}
