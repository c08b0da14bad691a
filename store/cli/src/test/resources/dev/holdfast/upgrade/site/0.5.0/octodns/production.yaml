processors:
  not-dynamic: {class: octodns.processor.filter.NameRejectlistFilter, rejectlist: [/^dyn-/]}
manager:
  processors: [not-dynamic]
