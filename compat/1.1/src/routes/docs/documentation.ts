import { insuranceOff } from '../../../../../insurance/handlers/off.ts';
import * as today from '../../../../../src/routes/docs/documentation.ts';

export * from '../../../../../src/routes/docs/documentation.ts';

export const readDocumentation = (options: today.DocumentationOptions) =>
  today.readDocumentation({ countiesFile: insuranceOff.countiesFile, ...options });
