//! Follows a change of a script's prose without playing it, so that typing never waits for a run.

use super::Played;
use crate::Scenario;
use crate::scenario::story::Step;
use faultline_kernel::Time;
use faultline_script::{LineKind, OutlineLine};

/// What becomes of a script whose outline changes from `old` to `new`, if that only rewords one
/// text for the reader, adds a caption, or gives lines other numbers.
///
/// This is a preview. The scenario keeps its old script and what its steps emphasise, and the new
/// text is not checked.
#[must_use]
pub fn reworded(played: &Played, old: &[OutlineLine], new: &[OutlineLine]) -> Option<Played> {
    let is_same = |(old, new): &(&OutlineLine, &OutlineLine)| old.text == new.text;
    let start = old.iter().zip(new).take_while(is_same).count();
    let end = old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(is_same).count();
    let index_of = |line: &OutlineLine| played.lines.iter().position(|it| it.number == line.number);
    let renumbered = || {
        let mut played = played.clone();
        let lines = played.lines.iter_mut().map(|line| &mut line.number);
        for number in lines.chain(played.remarks.iter_mut().map(|remark| &mut remark.line)) {
            let index = old.binary_search_by_key(number, |line| line.number).ok()?;
            *number = new[if index < start { index } else { index + new.len() - old.len() }].number;
        }
        Some(played)
    };
    match (&old[start..old.len() - end], &new[start..new.len() - end]) {
        ([], []) => renumbered(),
        ([before], [after]) => {
            let ((keyword, old_text), (new_keyword, text)) = prose(before).zip(prose(after))?;
            let (at, mut played) = (played.lines[index_of(before)?].at, renumbered()?);
            let mut texts = texts_at(played.scenario.as_mut()?, keyword, at).into_iter();
            text.clone_into(texts.rfind(|known| *known == old_text)?);
            (keyword == new_keyword).then_some(played)
        }
        ([], [added]) => {
            let (_, text) = prose(added).filter(|(keyword, _)| *keyword == ">")?;
            let (above, mut played) = (index_of(old[..start].last()?)?, renumbered()?);
            let mut line = played.lines[above];
            line.number = added.number;
            played.lines.insert(above + 1, line);
            let steps = &mut played.scenario.as_mut()?.steps;
            let step = Step::new(line.at, text.into());
            steps.insert(steps.partition_point(|step| step.at_us <= line.at), step);
            Some(played)
        }
        _ => None,
    }
}

/// The sign or the keyword of a text for the reader, and that text.
fn prose(line: &OutlineLine) -> Option<(&str, &str)> {
    if !matches!(line.kind, LineKind::Step | LineKind::Text) {
        return None;
    }
    let caption = line.text.strip_prefix(['>', '＞']).map(|text| (">", text.trim_start()));
    caption.or_else(|| line.text.split_once(' '))
}

/// The texts that a line with this keyword and this time may have written.
fn texts_at<'a>(scenario: &'a mut Scenario, keyword: &str, at: Time) -> Vec<&'a mut String> {
    if keyword == "title" {
        return vec![&mut scenario.title];
    }
    let steps = scenario.steps.iter_mut().filter(|step| step.at_us == at);
    let texts = steps.filter_map(|step| match keyword {
        ">" => Some(&mut step.text),
        "ask" => Some(&mut step.question.as_mut()?.text),
        "because" => Some(&mut step.question.as_mut()?.because),
        "task" => Some(&mut step.task.as_mut()?.text),
        _ => None,
    });
    texts.collect()
}
