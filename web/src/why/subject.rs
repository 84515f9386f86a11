//! The subject of the panel, with its question and its rule.

use super::Props;
use crate::actions::user_actions::{Selection, Topic};
use crate::base::words;
use crate::playground::following;
use crate::stage::facts;
use crate::stage::handling::view_menu;
use faultline_explain::data_centres;
use faultline_explain::why::{self, Algorithm, Asks, Subject};
use faultline_session::{DisplayState, Session};

/// What the reader has asked about, or what is going on once the run has moved.
fn topic(page: &Props) -> &Topic {
    let now = page.lab.read(|session| session.timeline().event_count());
    if now == page.question.asked_at { &page.question.topic } else { &Topic::Current }
}

pub(super) fn of(page: &Props) -> Subject {
    let (topic, shown) = (topic(page), following::shown(&page.lab));
    let sentence = shown.as_ref().and_then(|(narration, _)| narration.explanation.as_ref());
    page.lab.read_displayed(|session, display| match topic {
        Topic::Current => Subject::current(session, display, sentence),
        Topic::Event(event) | Topic::Verdict(_, Some(event)) => Subject::of_event(session, *event),
        Topic::Step => Subject::of_step(session),
        Topic::Sentence(sentence) => Subject::of_sentence(session, sentence),
        Topic::Card(card) | Topic::Verdict(card, None) => of_card(session, display, *card),
        Topic::Kept(subject) => Subject::clone(subject),
    })
}

/// The causes that the stage marks. Only the view *Sequence* can.
pub(super) fn causes(page: &Props) -> Vec<u32> {
    if !view_menu::shows_sequence(&page.lab, page.lower_view) {
        return Vec::new();
    }
    let explanation = of(page).explanation;
    page.lab.read(|session| why::causes(session, &explanation))
}

/// A card that tells of an event is about that, except for a client, which waits for its answer.
fn of_card(session: &Session, display: &DisplayState, card: Selection) -> Subject {
    if !matches!(card, Selection::Client(_))
        && let Some(event) = facts::card(session, display, card).and_then(|it| it.verdict?.event)
    {
        return Subject::of_event(session, event);
    }
    match card {
        Selection::Node(node) => Subject::of_nodes(session, &[node]),
        Selection::Link(one, other) => Subject::of_link(session, [one, other]),
        Selection::Client(id) => Subject::of_client(session, id),
        Selection::Centre(number) => {
            let centre = data_centres::list(session).into_iter().find(|it| it.number == number);
            centre.map(|centre| Subject::of_nodes(session, &centre.nodes)).unwrap_or_default()
        }
        Selection::Message(_) | Selection::Sent(_) => {
            card.sending(session).map(|event| Subject::of_event(session, event)).unwrap_or_default()
        }
    }
}

/// The heading of the panel.
pub(super) fn question(subject: &Subject) -> String {
    let id = match subject.asks {
        _ if subject.statement.is_empty() => "page-why-nothing",
        Asks::Cause => "page-why-cause",
        Asks::Effect => "page-why-effect",
        Asks::Wait => "page-why-wait",
    };
    words::say(id, &[("statement", subject.statement.as_str().into())])
}

/// The rule that is shown.
#[derive(Clone)]
pub(super) struct ShownRule {
    pub(super) algorithm: Algorithm,
    /// Whether its marked lines are yet to be applied.
    pub(super) is_ahead: bool,
    /// Whether it comes before the causes, because it was asked for or is to blame.
    pub(super) is_first: bool,
}

pub(super) fn rule(page: &Props, subject: &Subject) -> Option<ShownRule> {
    let topic = topic(page);
    page.lab.read_displayed(|session, display| {
        if let Topic::Verdict(card, _) = *topic
            && let Some(verdict) = facts::card(session, display, card).and_then(|it| it.verdict)
            && let Some(algorithm) = verdict.rule
        {
            return Some(ShownRule {
                algorithm,
                is_ahead: verdict.event.is_none(),
                is_first: true,
            });
        }
        let algorithm = why::rule_of(session, subject)?;
        let is_changed = algorithm.applied_lines().any(|it| algorithm.lines[it.line].is_changed());
        Some(ShownRule { algorithm, is_ahead: false, is_first: subject.blames_rule && is_changed })
    })
}
