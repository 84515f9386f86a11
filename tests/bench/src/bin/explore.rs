//! How many states the exhaustive search generates in a second of processor time, and how much
//! memory it allocates for each different one.

use cpu_time::ProcessTime;
use faultline_explore::{Ending, Explorer, Search};
use faultline_kernel::Protocol;
use faultline_kernel::questions::Question;
use faultline_protocols::paxos::Paxos;
use faultline_protocols::raft::Raft;
use serde_json::json;
use std::rc::Rc;

const RUNS: usize = 3;

fn main() {
    measure::<Paxos>("two-values", |question| question);
    measure::<Raft>("figure-8", |question| question.in_order(2));
}

fn measure<P: Protocol>(id: &str, adjust: fn(Question) -> Question) {
    let explorer = Explorer::of::<P>().expect("it has questions");
    let question = adjust(*P::QUESTIONS.iter().find(|it| it.id == id).expect("it has this one"));
    let mut setup = explorer.setup(question, &[], usize::MAX);
    for (_, json) in question.requests {
        setup.requests.push(Rc::new(serde_json::from_str::<P::Request>(json).expect(json)));
    }
    let (mut states, mut generated, mut estimated) = (0, 0, 0);
    let mut seconds = Vec::new();
    let allocated = allocation_counter::measure(|| {
        for _ in 0..RUNS {
            let start = ProcessTime::now();
            let mut search = Search::new(&explorer, &setup).expect("the setup is sound");
            assert_eq!(search.work(u32::MAX), Some(&Ending::Exhausted));
            seconds.push(start.elapsed().as_secs_f64());
            states = search.states_per_depth().iter().sum::<u64>();
            (generated, estimated) = (search.generated(), search.bytes() as u64);
        }
    });
    seconds.sort_by(f64::total_cmp);
    let median = seconds[RUNS / 2];
    let line = json!({
        "measure": "explore", "question": format!("{}/{id}", P::INFO.id),
        "states": states, "generated": generated, "cpu_s": median,
        "generated_per_s": (generated as f64 / median).round(),
        "states_per_s": (states as f64 / median).round(),
        "bytes_per_state": allocated.bytes_max / states,
        "estimated_bytes_per_state": estimated / states,
    });
    println!("{line}");
}
