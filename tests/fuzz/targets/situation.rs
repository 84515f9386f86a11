//! A pasted situation of Raft or Paxos.

#![no_main]

use faultline_ask::{Inquiry, Question, Situation};

libfuzzer_sys::fuzz_target!(|text: &str| {
    for protocol in ["raft", "paxos"] {
        let Ok(situation) = Situation::from_text(protocol, text) else { continue };
        assert_eq!(Situation::from_text(protocol, &situation.to_text()).as_ref(), Ok(&situation));
        drop((situation.table(), situation.scenario()));
        for question in Question::of(protocol) {
            let mut inquiry = Inquiry::new(&situation, *question, None).expect("it is its own");
            drop((0..20).find_map(|_| inquiry.advance()));
        }
    }
});
