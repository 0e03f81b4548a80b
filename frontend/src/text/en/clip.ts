export const clip = {
  'clip.hint':
    'To create a clip for your slides, run this command on a computer that has Orrery, Chrome and ffmpeg installed. On Windows, use WSL.',
  'clip.example': 'This is an example. Open a lesson or scene to see the command for it.',
  'clip.detour':
    'Clips include only the main steps of a lesson. Detours and your own changes to the cluster are left out.',
  'clip.file': 'Path to your lesson file',
  'clip.first': 'First step',
  'clip.last': 'Last step',
  'clip.format': 'Format',
} as const;
