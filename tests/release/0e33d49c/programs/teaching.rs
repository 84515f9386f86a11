//! Sets and grades homework, asks the exhaustive search, and passes both types of workload.

use faultline_lab::code::{self, Workload, WorkloadKind};
use faultline_lab::course::{Course, Gradebook, Item, Mode, Progress, Receipt, StudentId};
use faultline_lab::explore::{self, Answer, Search};
use faultline_lab::problem::Kind;

fn main() -> Result<(), faultline_lab::Error> {
    let items = vec![Item::problem(Kind::named("paxos-value@1")?, 1)];
    let course = Course::new("Homework", "", items)?.with_mode(Mode::Graded);
    let (id, mut progress) = (StudentId::new("s701")?, Progress::default());
    let variant = course.items()[0].variant(&id)?;
    progress.set_student(&course, id);
    progress.note_answer(&course.items()[0], &variant, &variant.right_answer());
    let receipt = Receipt::new(&course, "Ann", &progress)?.to_text();
    let mut gradebook = Gradebook::new(course)?;
    gradebook.add("ann.txt", receipt.as_bytes());
    assert_eq!(gradebook.grades()[0].score, 1);

    let mut questions = explore::questions("commit").into_iter();
    let mut question = questions.find(|it| it.id == "two-phase").expect("it was released");
    question.switch_off("vote_unsaved")?;
    let mut search = Search::start(&question, explore::PAGE_BYTES_MAX)?;
    while search.work(10_000) {}
    assert_eq!(search.outcome().map(|outcome| outcome.answer), Some(Answer::Broken));

    assert_eq!(code::starter(Workload::Echo)?, code::starter(WorkloadKind::Echo)?);
    Ok(())
}
