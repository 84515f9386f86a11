//! Keeps a playing run in step with its reader: the picture points at what the first sentence is
//! about, time slows down while a new sentence is read, and it speeds up until a fault
//! has a result.

use super::narration::Narration;
use crate::Session;
use crate::picture::Remark;
use faultline_kernel::playground::Tone;

/// How long the run is slow for each character of a new sentence, and at most.
const READING_MS_PER_CHAR: f64 = 25.0;
const READING_MS_MAX: f64 = 3_500.0;
/// How long the run is fast at most while a fault has had no result. Some faults never have one.
const WAITING_MS_MAX: f64 = 6_000.0;
/// How many nodes the picture points at. More would stress none of them.
const POINTED_MAX: usize = 4;

/// What a reader has read and reached in a playground. It outlives the sessions that a change of
/// settings replaces.
#[derive(Default, Debug)]
pub struct Follower {
    protocol: &'static str,
    /// The last fault, and the ids of the sentences since then. Each slows the run down only once.
    last_fault: Option<u32>,
    read: Vec<&'static str>,
    /// The ids of the sentences that are shown.
    shown: Vec<&'static str>,
    reached: Vec<&'static str>,
}

impl Follower {
    /// [`Session::narration`], in which a goal that was reached stays so. Call it whenever the
    /// revision of the session has changed, before the picture is drawn. It changes no revision.
    pub fn follow(&mut self, session: &mut Session) -> Option<Narration> {
        if self.protocol != session.protocol() {
            *self = Self { protocol: session.protocol(), ..Self::default() };
        }
        let mut narration = session.point_at_narration()?;
        let shown: Vec<&'static str> = narration.sentences.iter().map(|it| it.id).collect();
        let last_fault = narration.faults.last().map(|fault| fault.event);
        if std::mem::replace(&mut self.last_fault, last_fault) != last_fault {
            // A sentence that stays on the screen need not be read again.
            self.read.retain(|id| self.shown.contains(id) && shown.contains(id));
            let is_in_trouble = narration.sentences.iter().any(|it| it.tone == Tone::Trouble);
            session.shorten_wait(if is_in_trouble { WAITING_MS_MAX } else { 0.0 });
        } else if shown.first() != self.shown.first() || narration.request.is_some() {
            session.shorten_wait(0.0);
        }
        self.shown = shown;
        for (rank, sentence) in (1_u8..).zip(&narration.sentences) {
            if !self.read.contains(&sentence.id) {
                self.read.push(sentence.id);
                let length = f64::from(sentence.text.chars().map(letters_in).sum::<u32>());
                let reading_ms = (length * READING_MS_PER_CHAR).min(READING_MS_MAX);
                // If every sentence got its full time, the reader would wait too long for results.
                session.give_time_to_read(reading_ms / f64::from(rank));
            }
        }
        for goal in &mut narration.goals {
            match self.reached.contains(&goal.id) {
                true => goal.is_reached = true,
                false => self.reached.extend(goal.is_reached.then_some(goal.id)),
            }
        }
        Some(narration)
    }
}

impl Session {
    /// [`Session::narration`], at whose first sentence the picture points until the next event.
    pub fn point_at_narration(&mut self) -> Option<Narration> {
        let narration = self.narration();
        self.set_remark(narration.as_ref().and_then(Narration::remark));
        narration
    }
}

impl Narration {
    /// What the picture points at for the first sentence.
    pub(crate) fn remark(&self) -> Option<Remark> {
        let sentence = self.sentences.first()?;
        Some(match sentence.nodes.len() {
            1..=POINTED_MAX => Remark::new(&sentence.nodes, sentence.short.clone(), sentence.event),
            _ => Remark::new(&[], None, sentence.event),
        })
    }
}

/// As many letters as take as long to read as this character.
fn letters_in(character: char) -> u32 {
    if faultline_picture::internal::is_ideographic(character) { 3 } else { 1 }
}
