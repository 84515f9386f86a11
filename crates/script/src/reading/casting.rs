//! Decides whether the first line has plain names or roles, and suggests the line that was meant
//! if a role has become the name of a node.

use super::cast::Cast;
use super::lines::SourceLine;
use super::role_words::{is_role, is_used_as_node};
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
    let reading = read_as_written(lab, first, others);
    let doubt = || misspelt_role(lab, first, others);
    match reading {
        // Scripts are stored, so a line that can be played keeps its nodes.
        Ok((cast, mut warnings)) => {
            if let Some(text) = doubt().or_else(|| unknown_role(&cast, first, others)) {
                warnings = vec![Remark::new(first.number, RemarkKind::Warning, text)];
            }
            Ok((cast, warnings))
        }
        Err(error) => Err(doubt().map_or(error, |text| Remark::error(first.number, text))),
    }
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
