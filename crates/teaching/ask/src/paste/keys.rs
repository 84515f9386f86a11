//! The words that name a field or a condition, in the languages of courses.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a word announces.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Key {
    /// The kind of a node, or the heading above the names.
    Node,
    Index,
    Term,
    Vote,
    Log,
    LastTerm,
    LastIndex,
    /// How far a server has committed or applied its log, which is not on its disk.
    Commit,
    Promised,
    /// A ballot and a value.
    Accepted,
    Ballot,
    Value,
    Tried,
    Wants,
    Quorums,
    Up,
    Down,
    /// The node reaches no other.
    CutOff,
    /// The node is on the other side of a partition, perhaps with others.
    Partition,
    Leader,
    /// Any other role in Raft.
    Role,
    /// A condition that no solver honours.
    Unsupported,
    /// The first word of a line that is no row.
    Caption,
    /// A word without a meaning of its own.
    Filler,
}

/// The keys that a link of format 1 never has as a name or a value, so this list must not change.
/// They are in lower case, and without accents and what separates their parts.
const KEYS_OF_LINKS: [(Key, &str); 14] = [
    (Key::Node, "server node peer replica acceptor proposer host machine name id serverid nodeid"),
    (Key::Index, "index indexes indices idx logindex slot position"),
    (Key::Term, "term currentterm"),
    (Key::Vote, "vote voted votedfor"),
    (Key::Log, "log logs entries logentries terms"),
    (Key::Promised, "promised promise promisedballot np nh minproposal maxbal nextbal"),
    (Key::Accepted, "accepted accept accepts"),
    (Key::Ballot, "ballot proposal acceptedballot acceptedproposal na maxvbal prevbal"),
    (Key::Value, "value acceptedvalue va maxval prevdec"),
    (Key::Tried, "tried lasttried lastballot"),
    (Key::Wants, "wants proposes propose requests"),
    (Key::Quorums, "quorums"),
    (
        Key::Caption,
        "figure fig table question exercise problem example initial state raft paxos sep",
    ),
    (Key::Filler, "for in at is has and with of"),
];

const MORE_KEYS: [(Key, &str); 24] = [
    (
        Key::Node,
        "servers nodes acceptors servidor servidores nodo nodos aceptador aceptadores aceptor \
         proponente nombre serveur knoten сервер узел 服务器 节点 副本 接受者 提议者 提案者 伺服器 \
         節點 サーバ サーバー ノード 서버 노드",
    ),
    (
        Key::Index,
        "indice indici indeks indeksi indizes indexy indeksy pos posicion posicao posizione dizin \
         entry eintrag \
         индекс індекс позиция δείκτης אינדקס فهرس 索引 日志索引 日志编号 下标 序号 位置 インデックス 인덱스",
    ),
    (Key::Term, "termino terminoactual mandato mandatoactual 任期 任期号 当前任期"),
    (Key::Vote, "voto votado 投票 投票给 投给"),
    (
        Key::Log,
        "lastlog registro registros bitacora entrada entradas terminos mandatos 日志 日志条目 条目",
    ),
    (
        Key::LastTerm,
        "lastterm lastlogterm ultimotermino ultimomandato 最后任期 最后日志任期 最后的任期",
    ),
    (Key::LastIndex, "lastindex lastlogindex ultimoindice 最后索引 最后日志索引 最后的索引"),
    (Key::Commit, "commit commitindex lastapplied 提交索引"),
    (
        Key::Promised,
        "highestpromised lastpromised maxpromised rnd lastrnd promesa prometido prometio 承诺",
    ),
    (Key::Accepted, "lastaccepted highestaccepted aceptado aceptada acepto 接受"),
    (Key::Ballot, "vrnd vbal propuesta ronda boleta papeleta 编号 提案 提案号 提案编号 轮次"),
    (Key::Value, "val vval valor valoraceptado 值"),
    (Key::Wants, "quiere propone 提议 想要"),
    (Key::Quorums, "quorum cuorum cuorums"),
    (
        Key::Up,
        "up alive running online reboot rebooted restarted recovered activo vivo reiniciado \
         正常 在线 存活 重启 恢复",
    ),
    (
        Key::Down,
        "down crash crashed crashes dead died dies failed fails offline stopped killed paused \
         unresponsive \
         unavailable caido caidos caida caidas cae caen cayo cayeron fallo falla fallan fallado \
         fallido fallaron muerto apagado apagados inactivo averiado detenido 宕机 崩溃 故障 挂了 \
         挂掉 下线 离线 停机 失效 ✗ ✘ ❌ † ☠ 💥",
    ),
    (
        Key::CutOff,
        "cutoff isolated disconnected unreachable aislado aislados desconectado desconectados \
         incomunicado inalcanzable 隔离 断开 断网 失联 不可达",
    ),
    (
        Key::Partition,
        "partition partitions partitioned separated particion particiones particionado \
         particionados separado separados 分区 网络分区",
    ),
    (Key::Leader, "leader lider 领导者 领导人 领导 主节点"),
    (Key::Role, "follower candidate seguidor candidato 跟随者 追随者 从节点 候选人 候选者"),
    (
        Key::Unsupported,
        "not never nunca learner observer witness nonvoter snapshot removed aprendiz 学习者 快照",
    ),
    (
        Key::Caption,
        "nextindex matchindex figura tabla pregunta ejercicio problema ejemplo estado 图 表 问题 \
         题目 练习 例如 示例 初始状态",
    ),
    (Key::Filler, "status role rol de del en por"),
    (Key::Filler, "状态 角色 已 已经 了 的 为 是 和 与 及 都 被 发生 其他 其余 假设 当前"),
];

/// Programs call their variables `promised_n`, `acceptedId` or `v_accepted`: a word of the second
/// list before or after one of the third.
const COMPOUNDS: [(Key, &str, &str); 3] = [
    (Key::Promised, "promised promise", "n id num number bal ballot round proposal"),
    (Key::Ballot, "accepted accept", "n id num number bal round"),
    (Key::Value, "accepted accept", "v val"),
];

static KEYS: LazyLock<BTreeMap<String, Key>> = LazyLock::new(|| {
    let mut keys = BTreeMap::new();
    for (key, stems, parts) in COMPOUNDS {
        for (stem, part) in stems.split(' ').flat_map(|it| parts.split(' ').map(move |p| (it, p))) {
            keys.insert([stem, part].concat(), key);
            // `number accepted` could also be a value and the next key.
            keys.extend((part.len() == 1).then(|| ([part, stem].concat(), key)));
        }
    }
    for (key, words) in MORE_KEYS.into_iter().chain(KEYS_OF_LINKS) {
        keys.extend(words.split(' ').map(|word| (word.to_owned(), key)));
    }
    keys
});

/// A word as the lists have it.
pub(super) fn plain(word: &str) -> String {
    let unaccented = |letter| match letter {
        'á' | 'ã' => 'a',
        'é' => 'e',
        'í' => 'i',
        'ó' => 'o',
        'ú' => 'u',
        'ç' => 'c',
        _ => letter,
    };
    let letters = word.chars().filter(|it| !matches!(it, '_' | '-' | '\u{300}'..='\u{36f}'));
    letters.flat_map(char::to_lowercase).map(unaccented).collect()
}

impl Key {
    pub(super) fn of(word: &str) -> Option<Self> {
        KEYS.get(&plain(word)).copied()
    }

    /// What a word announces to the writer of a link of format 1.
    pub(super) fn in_links(word: &str) -> Option<Self> {
        let plain = word.to_ascii_lowercase();
        KEYS_OF_LINKS.iter().find(|it| it.1.split(' ').any(|it| it == plain)).map(|it| it.0)
    }

    /// The field that a word names.
    pub(super) fn field(word: &str) -> Option<Self> {
        Self::of(word).filter(|key| {
            !key.is_condition() && !matches!(key, Self::Node | Self::Caption | Self::Filler)
        })
    }

    /// The condition that a word names.
    pub(super) fn condition(word: &str) -> Option<Self> {
        Self::of(word).filter(|key| key.is_condition())
    }

    fn is_condition(self) -> bool {
        self.is_fault() || matches!(self, Self::Up | Self::Leader | Self::Role | Self::Unsupported)
    }

    pub(super) fn is_fault(self) -> bool {
        matches!(self, Self::Down | Self::CutOff | Self::Partition)
    }
}

/// Whether a word names a fault. In a script without spaces it may be a whole clause.
pub(super) fn mentions_fault(word: &str) -> bool {
    let is_fault = |word: &str| Key::of(word).is_some_and(Key::is_fault);
    let is_inside =
        |(known, key): (&String, &Key)| key.is_fault() && !known.is_ascii() && word.contains(known);
    is_fault(word)
        || word.split(['?', '!', '¿', '¡', '-', '_']).any(is_fault)
        || !word.is_ascii() && KEYS.iter().any(is_inside)
}

/// Whether a word adds nothing to a sentence such as `Suppose that S1 and S2 are both down`. These
/// are no keys, because some of them are also usual names and values.
pub(super) fn is_small_word(word: &str) -> bool {
    const WORDS: &str = "the are was were have been both now currently just then also from rest \
        went others other network suppose assume that y e el la los las es esta estan ha han se \
        ambos ahora resto demas red supon suponga que";
    let plain = plain(word);
    matches!(Key::of(word), Some(Key::Filler | Key::Node)) || WORDS.split(' ').any(|it| it == plain)
}
