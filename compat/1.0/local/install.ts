export * from '../../../local/install.ts';
export { installPrograms, installPrograms as installPackages } from '../../../local/programs.ts';
