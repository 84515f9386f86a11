//! How files and links name a tour.

use crate::library::courses::read;
use faultline_teaching::course::Item;

#[test]
fn a_tour_and_a_chapter_go_through_files_and_links() {
    let with = |items: &str| read(&format!("title = 'T'\nitems = [{items}]")).unwrap();
    let course = with("{ tour = 'raft' }, { tour = 'paxos', chapter = 2 }");
    assert!(course.items().iter().map(Item::key).eq(["tour/raft", "tour/paxos/2"]));
    for written in [course.to_toml(), course.to_json(), format!("#{}", course.link(None))] {
        assert!(read(&written).unwrap() == course, "{written}");
    }
    for items in [
        "{ Tour = 'Raft' }, { tour = 'paxos', chapter = '2' }",
        "'#tour=raft', { link = 'https://example.org/#tour=paxos&chapter=2' }",
    ] {
        assert!(with(items) == course, "{items}");
    }
    assert_eq!(course.items()[1].link(), "tour=paxos&chapter=2");
}

#[test]
fn an_error_says_what_to_write() {
    for (item, expected) in [
        ("tour = 'paxso'", "line 5, column 1: items: number 2: tour: there is no tour “paxso”"),
        ("tour = 'paxso'", "there are paxos, "),
        ("tour = 'gossip'", "” is rumour"),
        ("tour = 3", "tour: it must be a text"),
        ("tour = 'paxos'\nchapter = 0", "line 6, column 1: items: number 2: chapter: the tour"),
        ("tour = 'paxos'\nchapter = 99", "no chapter “99”; write one of the numbers 1 ("),
        ("tour = 'paxos'\nchapter = [1, 2]", "no chapter “[1,2]”"),
        ("tour = 'paxos'\nseed = 1", "only a problem has this key"),
        ("concept = 'cap'\nchapter = 1", "chapter: it belongs to an item with the key tour"),
        ("tour = 'raft'", "it is the same as number 1"),
        ("tour = 'raft'\nchapter = 1", "this chapter is already part of number 1"),
        ("tour = 'time'\nchapter = 1\n[[items]]\ntour = 'time'", "the chapter that is number 2"),
    ] {
        let file = format!("title = 'T'\n[[items]]\ntour = 'raft'\n[[items]]\n{item}");
        let error = read(&file).map(drop).expect_err(item);
        assert!(error.contains(expected), "{error}");
    }
}
