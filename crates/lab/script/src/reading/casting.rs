//! Decides whether the first line has plain names or roles, and suggests the line that was meant
//! if a role has become the name of a node.

use super::cast::Cast;
use super::lines::SourceLine;
use super::recognition::has_link;
use super::role_words::{is_role, is_used_as_node};
use super::small_words::{self, Plain};
use super::words::{Word, Words};
use super::{first_line, origin, role_line};
use crate::base::lab::Lab;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{is_misspelling, is_name_or_plural, list, quoted};

/// The cast, and the warnings about the first line.
type Reading<'a> = Result<(Cast<'a>, Vec<Remark>), Remark>;

pub(super) fn read<'a>(lab: &'a dyn Lab, first: &SourceLine, others: &[SourceLine]) -> Reading<'a> {
    if let Some(written) = origin::written_in(first) {
        return Ok((origin::read(lab, (first, written), others)?, Vec::new()));
    }
    let plain = without_small_words(lab, first, others)?;
    let first = plain.line.as_ref().unwrap_or(first);
    let reading = read_as_written(lab, first, others);
    let doubt = || misspelt_role(lab, first, others);
    match reading {
        // Scripts are stored, so a line that can be played keeps its nodes.
        Ok((cast, mut warnings)) => {
            let text = plain.warning.or_else(doubt).or_else(|| unknown_role(&cast, first, others));
            if let Some(text) = text {
                warnings = vec![Remark::new(first.number, RemarkKind::Warning, text)];
            }
            Ok((cast, warnings))
        }
        Err(error) => Err(doubt().map_or(error, |text| Remark::error(first.number, text))),
    }
}

/// # Errors
/// If the line names no protocol, or its small words introduce something other than nodes.
fn without_small_words(
    lab: &dyn Lab,
    first: &SourceLine,
    others: &[SourceLine],
) -> Result<Plain, Remark> {
    let at_first = |text: String| Remark::error(first.number, text);
    let all = first_line::split(first).map_err(at_first)?;
    let mut words = Words(&all);
    let cast = first_line::read_protocol(lab, first, others.first(), &mut words);
    let cast =
        cast.map_err(|error| at_first(misplaced_start(lab, first, others).unwrap_or(error)))?;
    let protocol = &all[..all.len() - words.0.len()];
    small_words::remove(&cast, (first, others), protocol, words.0).map_err(at_first)
}

/// The error for a first line without a protocol, if it has a link, or the script begins later.
fn misplaced_start(lab: &dyn Lab, first: &SourceLine, others: &[SourceLine]) -> Option<String> {
    const LINK_ALONE: &str = "; to open only the link, remove the other lines";
    let has_link = |line: &SourceLine| has_link(line) || line.text.contains("s1=");
    let is_start = |line: &SourceLine| {
        let text = line.text.trim_start_matches(['>', ' ']);
        origin::misplaced(&SourceLine { text: text.to_owned(), ..*line }).is_some()
            || has_link(line)
            || text.split_once(' ').is_some_and(|(name, _)| lab.has_protocol(name))
    };
    if first.list_mark().is_some() {
        return None;
    } else if has_link(first) {
        let advice = "a script that starts from a link begins with “from” and that link";
        return Some([advice, ", and has nothing else in this line", LINK_ALONE].concat());
    }
    // Below a misspelt protocol, a caption or a node may look like a start too.
    let is_prose = |line: &SourceLine| line.text.ends_with([',', ':', '.', '!', '?']);
    let index = others.iter().position(is_start)?;
    let start = &others[index];
    let has_prose = is_prose(first) || others[..index].iter().any(is_prose);
    (has_prose || start.caption().is_none()).then_some(())?;
    Some(format!(
        "{}, or with “from”; this one seems to begin in line {}, so remove the text above it{}{}",
        first_line::ADVICE,
        start.number,
        if start.caption().is_some() { " and the marks of a quotation" } else { "" },
        if has_link(start) { LINK_ALONE } else { "" },
    ))
}

fn read_as_written<'a>(lab: &'a dyn Lab, first: &SourceLine, others: &[SourceLine]) -> Reading<'a> {
    let with_roles = || Some(role_line::read(lab, first, others)?.map(|cast| (cast, Vec::new())));
    let (cast, warnings) = match first_line::read(lab, first, others) {
        Ok(plain) => plain,
        Err(error) => return with_roles().unwrap_or(Err(error)),
    };
    // In `coordinator T and participants A B`, only the comma is missing.
    let is_stray = |name: &&String| {
        let word = Word::plain((*name).clone());
        is_role(&word) && !is_used_as_node(&word, others)
    };
    if !warnings.is_empty()
        && let Some(Ok(meant)) = with_roles()
        && cast.names.iter().filter(is_stray).filter(|it| !meant.0.names.contains(it)).count() > 1
    {
        return Ok(meant);
    }
    Ok((cast, warnings))
}

/// The words that are placed like a role: they come before a name that is written differently,
/// and no later line uses them as a node.
fn possible_roles<'w>(words: &'w [Word], others: &[SourceLine]) -> Vec<&'w Word> {
    let is_word = |word: &Word| {
        let is_small = |letter: char| letter.is_ascii_lowercase() || letter == '-';
        word.unquoted().is_some_and(|text| text.len() > 3 && text.chars().skip(1).all(is_small))
    };
    let stands_out = |word: &Word, next: &Word| {
        let [one, other] = [word, next].map(|it| it.text.starts_with(char::is_lowercase));
        is_word(word) && (one && !other || !is_word(next) && (one || word.text.len() > 6))
    };
    let pairs = words.windows(2).filter(|pair| stands_out(&pair[0], &pair[1]));
    pairs.map(|pair| &pair[0]).filter(|word| !is_used_as_node(word, others)).collect()
}

/// The remark about misspelt roles, if the line can be read once they are corrected.
fn misspelt_role(lab: &dyn Lab, first: &SourceLine, others: &[SourceLine]) -> Option<String> {
    let all = first_line::split(first).ok()?;
    let mut words = Words(&all);
    let cast = first_line::read_protocol(lab, first, others.first(), &mut words).ok()?;
    let mut suspects = possible_roles(words.0, others);
    suspects.retain(|word| !is_role(word));
    suspects.first()?;
    let roles = role_line::names(&cast);
    let (mut text, mut misspelt) = (first.text.clone(), Vec::new());
    for word in suspects {
        let written = word.text.to_ascii_lowercase();
        let ending = if written.ends_with('s') { "s" } else { "" };
        let mut spellings = roles.iter().map(|role| [role.trim_end_matches('s'), ending].concat());
        if !roles.iter().any(|role| is_name_or_plural(&written, role))
            && let Some(role) = spellings.find(|role| is_misspelling(&written, role))
        {
            text = text.replacen(&word.text, &role, 1);
            misspelt.push(quoted(&word.text));
        }
    }
    let (word, meant) = (misspelt.first()?, SourceLine { text, ..*first });
    read_as_written(lab, &meant, others).ok()?;
    Some(format!("{word} is not a role; did you mean “{}”?", meant.text))
}

/// The warning for `chief T, participants A B`, which has a node called "chief".
fn unknown_role(cast: &Cast<'_>, first: &SourceLine, others: &[SourceLine]) -> Option<String> {
    let words = first_line::split(first).ok().filter(|_| cast.has_roles)?;
    let is_node =
        |word: &&Word| word.text.starts_with(char::is_lowercase) && cast.names.contains(&word.text);
    let has_other_small_names = words.iter().filter(is_node).count() > 1;
    let word = possible_roles(&words, others).into_iter().find(is_node)?;
    (!has_other_small_names).then(|| {
        let (word, roles) = (quoted(&word.text), list(&role_line::names(cast)));
        format!("{word} is the name of a node here, not a role; the roles are {roles}")
    })
}
