export const sharing = {
  'sharing.leftOut':
    '{count} Secret {count|value is|values are} left out of the link and the files, and replaced with {count|a placeholder|placeholders}.',
  'sharing.included':
    'The link and the files contain {count} Secret {count|value|values}, which anyone who gets them can read.',
  'sharing.include': 'Include the values of my Secrets',
  'sharing.checking': 'Replaying the run to see whether this changes its outcome …',
  'sharing.same': 'In a replay, the run had the same outcome.',
  'sharing.changed': 'This changes the outcome: in a replay, some Pods, objects or commands ended differently.',
  'sharing.unknown': 'The replay did not finish, so it is not known whether this changes the outcome.',
};
