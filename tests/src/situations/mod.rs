//! Situations are read and edited as the reader means them, and the answers about Paxos are right.

mod conditions;
mod editing;
mod exams;
mod pasting;
mod paxos_agreement;

use faultline_ask::{Answer, Inquiry, Question, Situation};

fn read(protocol: &str, text: &str) -> Situation {
    Situation::from_text(protocol, text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn ask(situation: &Situation, question: Question) -> Answer {
    let answer = Inquiry::new(situation, question, None).expect("it has the question").finish();
    let texts = format!("{} {:?} {:?}", answer.headline, answer.steps, answer.reasons);
    let texts = texts + &situation.reading().sentences.concat() + &answer.assumptions;
    assert!(!texts.contains("ask-"), "a text is missing: {texts}");
    answer
}
