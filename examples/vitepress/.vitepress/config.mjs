export default {
  title: "Distributed systems",
  base: "/notes/",
  head: [["link", { rel: "icon", href: "data:," }]],
};
