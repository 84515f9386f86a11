//! Warns of lines that were probably meant otherwise. Scripts are stored, so they keep their runs.

use super::cast::Who;
use super::lines::SourceLine;
use super::messages::{Fate, Selection};
use super::statement::{Action, Statement, StoryLine};
use super::words::{self, Gap, Words};
use super::{ReadLine, amounts, wrapping};
use crate::base::report::{Remark, RemarkKind};

/// The warnings about these lines, which are given as they were written and as they were read.
pub(super) fn about(written: &[SourceLine], read: &[ReadLine]) -> Vec<Remark> {
    let doubt = |(index, line): (usize, &SourceLine)| match &read[index].statement {
        Ok(Statement::Action(Action::Rounds(1))) => unindented_pick(line, &read[index + 1..]),
        Ok(Statement::Action(Action::Partition(sides))) => joined_sides(line, sides),
        Ok(
            Statement::Action(Action::Deliver(selection)) | Statement::Fate(Fate { selection, .. }),
        ) => shadowed_name(line, selection),
        Ok(Statement::Story(StoryLine::Caption(_))) => {
            let text = wrapping::split_caption(written.get(index.checked_sub(1)?)?, line)?;
            Some(Remark::new(line.number, RemarkKind::Warning, text))
        }
        _ => None,
    };
    let points = written.iter().zip(read).filter_map(doubtful_point);
    written.iter().enumerate().filter_map(doubt).chain(points).collect()
}

fn doubtful_point((line, read): (&SourceLine, &ReadLine)) -> Option<Remark> {
    let is_text = super::prose::read(&line.text).is_some() || super::naming::has_text(line);
    let words = words::split(&line.text).ok().filter(|_| read.statement.is_ok() && !is_text)?;
    let text = amounts::doubtful_point(&Words(&words).written())?;
    Some(Remark::new(line.number, RemarkKind::Warning, text))
}

fn shadowed_name(line: &SourceLine, selection: &Selection) -> Option<Remark> {
    let (name, (read, _)) = selection.shadowed_name.zip(selection.kinds.as_ref())?;
    let text = format!("this means every {read}; for the kind “{name}”, use quotation marks");
    Some(Remark::new(line.number, RemarkKind::Warning, text))
}

fn unindented_pick(round: &SourceLine, rest: &[ReadLine]) -> Option<Remark> {
    let next = rest.iter().find(|line| !matches!(line.statement, Ok(Statement::Fate(_))))?;
    let is_pick = matches!(next.statement, Ok(Statement::Action(Action::Partners { .. })));
    let is_counted = Words(&words::split(&round.text).ok()?).take_number().is_some();
    (is_pick && next.indent <= round.indent && !is_counted).then(|| {
        let text = format!(
            "this is an extra round with random partners, because line {} is not indented; indent \
             the lines that belong to the round, or write “1 round”",
            next.number
        );
        Remark::new(round.number, RemarkKind::Warning, text)
    })
}

/// Finds `(A B) (C D)`, `A B, C D` and `A B and C D`, but not the list `A, B and C`.
fn joined_sides(line: &SourceLine, sides: &[Vec<Who>]) -> Option<Remark> {
    let words = words::split(&line.text).ok()?;
    let written = words.get(1..)?.split(|word| word.is("|") || word.is("from"));
    let is_joined = written.zip(sides).any(|(words, nodes)| {
        let parts = |gap| words.chunk_by(|_, next| next.gap < gap).count();
        let has_lists = sides.len() == 1 && (2..nodes.len()).contains(&parts(Gap::And));
        let ends_list = words.last().is_some_and(|last| last.gap == Gap::And);
        parts(Gap::Bracket) > 1 || has_lists && (parts(Gap::Comma) > 1 || !ends_list)
    });
    let text = "these groups are on one side, because only | separates the sides, as in \
                “partition A B | C D”";
    is_joined.then(|| Remark::new(line.number, RemarkKind::Warning, text.to_owned()))
}
