//! The icons of Lucide that protocols can show. To use another one, add a line here.

use faultline_kernel::illustration::Sign;

/// Each icon under the name that [`Sign::new`] is given.
static ICONS: &[(&str, &icondata_core::Icon)] = &[
    ("Banknote", &icondata_lu::LuBanknote),
    ("BookOpen", &icondata_lu::LuBookOpen),
    ("BookText", &icondata_lu::LuBookText),
    ("Bus", &icondata_lu::LuBus),
    ("Car", &icondata_lu::LuCar),
    ("ChartColumn", &icondata_lu::LuChartColumn),
    ("Check", &icondata_lu::LuCheck),
    ("CircleHelp", &icondata_lu::LuCircleHelp),
    ("ClipboardList", &icondata_lu::LuClipboardList),
    ("Cog", &icondata_lu::LuCog),
    ("Coins", &icondata_lu::LuCoins),
    ("Copy", &icondata_lu::LuCopy),
    ("CreditCard", &icondata_lu::LuCreditCard),
    ("Crown", &icondata_lu::LuCrown),
    ("Database", &icondata_lu::LuDatabase),
    ("DoorOpen", &icondata_lu::LuDoorOpen),
    ("Drama", &icondata_lu::LuDrama),
    ("Ear", &icondata_lu::LuEar),
    ("Eye", &icondata_lu::LuEye),
    ("Flag", &icondata_lu::LuFlag),
    ("Flame", &icondata_lu::LuFlame),
    ("Footprints", &icondata_lu::LuFootprints),
    ("Gavel", &icondata_lu::LuGavel),
    ("Globe", &icondata_lu::LuGlobe),
    ("Hand", &icondata_lu::LuHand),
    ("Handshake", &icondata_lu::LuHandshake),
    ("HeartPulse", &icondata_lu::LuHeartPulse),
    ("Hotel", &icondata_lu::LuHotel),
    ("Hourglass", &icondata_lu::LuHourglass),
    ("KeyRound", &icondata_lu::LuKeyRound),
    ("Landmark", &icondata_lu::LuLandmark),
    ("Laptop", &icondata_lu::LuLaptop),
    ("ListOrdered", &icondata_lu::LuListOrdered),
    ("Lock", &icondata_lu::LuLock),
    ("LockOpen", &icondata_lu::LuLockOpen),
    ("LogIn", &icondata_lu::LuLogIn),
    ("LogOut", &icondata_lu::LuLogOut),
    ("Mail", &icondata_lu::LuMail),
    ("Mailbox", &icondata_lu::LuMailbox),
    ("Megaphone", &icondata_lu::LuMegaphone),
    ("MessagesSquare", &icondata_lu::LuMessagesSquare),
    ("Package", &icondata_lu::LuPackage),
    ("Phone", &icondata_lu::LuPhone),
    ("Pickaxe", &icondata_lu::LuPickaxe),
    ("Plane", &icondata_lu::LuPlane),
    ("Plug", &icondata_lu::LuPlug),
    ("RadioTower", &icondata_lu::LuRadioTower),
    ("RotateCcw", &icondata_lu::LuRotateCcw),
    ("Search", &icondata_lu::LuSearch),
    ("Send", &icondata_lu::LuSend),
    ("Server", &icondata_lu::LuServer),
    ("Share2", &icondata_lu::LuShare2),
    ("Ship", &icondata_lu::LuShip),
    ("Snail", &icondata_lu::LuSnail),
    ("Split", &icondata_lu::LuSplit),
    ("Stamp", &icondata_lu::LuStamp),
    ("Store", &icondata_lu::LuStore),
    ("Swords", &icondata_lu::LuSwords),
    ("Tent", &icondata_lu::LuTent),
    ("TrafficCone", &icondata_lu::LuTrafficCone),
    ("TrainFront", &icondata_lu::LuTrainFront),
    ("Trash2", &icondata_lu::LuTrash2),
    ("Undo2", &icondata_lu::LuUndo2),
    ("Unplug", &icondata_lu::LuUnplug),
    ("User", &icondata_lu::LuUser),
    ("Utensils", &icondata_lu::LuUtensils),
    ("VenetianMask", &icondata_lu::LuVenetianMask),
    ("VolumeX", &icondata_lu::LuVolumeX),
    ("X", &icondata_lu::LuX),
    ("Zap", &icondata_lu::LuZap),
];

/// The SVG elements of each icon, so that a painter can be tested with all of them.
pub fn all_icons() -> impl Iterator<Item = &'static str> {
    ICONS.iter().map(|(_, icon)| icon.data)
}

/// The SVG elements of an icon. An unknown name fails the tests, and is a server in a release.
pub(crate) fn elements(sign: Sign) -> &'static str {
    let listed = ICONS.iter().find(|(name, _)| *name == sign.name());
    debug_assert!(listed.is_some(), "add the icon {} to `ICONS`", sign.name());
    listed.map_or(icondata_lu::LuServer, |(_, icon)| icon).data
}
