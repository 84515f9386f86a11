//! Steps that say what is going on where the journal has no line: at the end of the run, after an
//! action without an outcome, and in the long stretches of a short story.

use super::captions::{self, Draft, Statement};
use crate::playground::circumstances::RunAt;
use faultline_kernel::playground::Tone;
use faultline_kernel::{Importance, Time};
use faultline_picture::Moment;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{EventKind, Record};

/// A story with fewer steps gets more in its longest stretches.
const STEPS_WANTED: usize = 6;
/// A stretch with fewer moments of news needs no step of its own.
const STRETCH_MIN: usize = 4;
/// The common sentences that only repeat a line of the journal, or say how the run is played.
const UNTOLD: [&str; 2] = ["property-is-violated", "messages-are-held"];

/// Takes a run to the moment after all that was played up to a time.
pub(super) fn run_at(play: &mut ScenarioRun, time: Time) -> RunAt<'_> {
    let events = play.run.log().count_until(time);
    play.run.seek(events, u32::MAX);
    RunAt { play, world: play.run.view(), moment: Moment { events, time }, selected: None }
}

/// Adds the ending, and other steps while there are fewer than `count`.
pub(super) fn add(
    play: &mut ScenarioRun,
    drafts: &mut Vec<Draft>,
    [begin, end]: [Time; 2],
    count: usize,
) {
    let mut story = Story { news: news(play, begin), play, drafts };
    for index in 0..story.drafts.len() {
        if story.drafts[index].needs_situation {
            story.explain(index);
        }
    }
    story.add_ending(end);
    for index in (1..story.drafts.len()).rev() {
        let (action, next) = (&story.drafts[index - 1], &story.drafts[index]);
        let lacks_outcome = !action.has_outcome && next.has_action && next.left_out == 0;
        if lacks_outcome
            && story.drafts.len() < count
            && let Some(&last) = story.news_before(index).last()
        {
            story.add_news(index, last);
        }
    }
    for _ in story.drafts.len()..STEPS_WANTED.min(count) {
        let first = story.drafts.iter().position(|draft| draft.has_action).map_or(0, |it| it + 1);
        let stretches = (first..story.drafts.len()).map(|index| (index, story.news_before(index)));
        let long = stretches.filter(|(_, news)| news.len() >= STRETCH_MIN);
        let span = |news: &[News]| news[news.len() - 1].time.since(news[0].time).0;
        let Some((index, news)) = long.max_by_key(|(_, news)| span(news)) else { break };
        let halfway = Time(news[0].time.0 + span(news) / 2);
        let middle = news[news.partition_point(|it| it.time < halfway)];
        story.add_news(index, middle);
    }
}

/// A moment at which more than routine happens, with its most important event.
#[derive(Clone, Copy)]
struct News {
    time: Time,
    event: u32,
}

fn news(play: &ScenarioRun, begin: Time) -> Vec<News> {
    let (about, log) = (play.protocol.about, play.run.log());
    let rank = |record: &Record| {
        let kind = usize::from(record.subkind());
        match record.kind() {
            EventKind::Note if record.mark().is_some() => Some(3),
            EventKind::Answer => Some(2),
            EventKind::Note => (about.notes[kind].importance > Importance::Detail).then_some(1),
            EventKind::Deliver | EventKind::Lost => (!about.messages[kind].routine).then_some(0),
            _ => None,
        }
    };
    let (first, mut all, mut best) = (log.count_until(begin), Vec::<News>::new(), 0);
    for (event, record) in (first..).zip(log.iter_from(first)) {
        let Some(rank) = rank(record) else { continue };
        match all.last_mut().filter(|last| last.time == record.time) {
            Some(_) if rank <= best => continue,
            Some(last) => last.event = event,
            None => all.push(News { time: record.time, event }),
        }
        best = rank;
    }
    all
}

struct Story<'a> {
    play: &'a mut ScenarioRun,
    drafts: &'a mut Vec<Draft>,
    news: Vec<News>,
}

impl Story<'_> {
    /// The news between a step and the one before it.
    fn news_before(&self, index: usize) -> &[News] {
        let before = self.drafts[..index].last().map(|draft| draft.time);
        let later = &self.news[self.news.partition_point(|news| Some(news.time) <= before)..];
        let Some(step) = self.drafts.get(index) else { return later };
        &later[..later.partition_point(|news| news.time < step.time)]
    }

    /// The story ends with the last news. If none has come of the last action, it ends with the
    /// situation at the `end` of the run.
    fn add_ending(&mut self, end: Time) {
        let index = self.drafts.len();
        if let Some(&last) = self.news_before(index).last() {
            return self.add_news(index, last);
        }
        let log = self.play.run.log();
        match self.drafts.last() {
            // The playground may still speak of what came before the outcome.
            Some(last) if last.needs_situation || last.has_outcome => {}
            Some(last) if log.count_until(last.time) == log.len() => self.explain(index - 1),
            _ => {
                if let Some(statement) = self.situation(index, end) {
                    self.insert(index, end, statement);
                }
            }
        }
    }

    /// Adds the situation to the caption of a step.
    fn explain(&mut self, index: usize) {
        let statement = self.situation(index, self.drafts[index].time);
        self.drafts[index].sentences.extend(statement);
    }

    fn add_news(&mut self, index: usize, News { time, event }: News) {
        let situation = self.situation(index, time);
        if let Some(it) = situation.or_else(|| captions::of_event(run_at(self.play, time), event)) {
            self.insert(index, time, it);
        }
    }

    fn insert(&mut self, index: usize, time: Time, statement: Statement) {
        let draft = Draft { time, sentences: vec![statement], ..Draft::default() };
        self.drafts.insert(index, Draft { has_outcome: true, ..draft });
    }

    /// The most important sentence of the playground that the steps around this place do not have.
    /// Only trouble gets its reason, because a calm sentence may go on with a hint.
    fn situation(&mut self, index: usize, time: Time) -> Option<Statement> {
        let run = run_at(self.play, time);
        let since = self.drafts[..index].iter().rposition(|draft| draft.has_action).unwrap_or(0);
        let later = self.drafts.iter().skip(index + 1).take_while(|it| !it.has_action).count();
        let mut sentences = run.with_common_sentences()?.sentences;
        sentences.retain(|it| !it.phrase.id.is_some_and(|id| UNTOLD.contains(&id)));
        sentences.iter().find_map(|sentence| {
            let new = captions::of_sentence(run, sentence, sentence.tone != Tone::Normal);
            // The playground keeps speaking of a violation, but a story tells it once.
            let since = if sentence.tone == Tone::Broken { 0 } else { since };
            let around = self.drafts.iter().take(index + 1 + later).skip(since);
            around.flat_map(|draft| &draft.sentences).all(|old| old.key != new.key).then_some(new)
        })
    }
}
